// What the commands read.

import { readFileSync } from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { CommandError } from './command.mjs';

/** The arguments are wrong. */
export class UsageError extends CommandError {
  /** @override */
  exitCode = 2;
}

/**
 * Reads a file in any encoding that the page reads. It refuses a compressed one.
 *
 * @param {string} file `-` is the standard input.
 * @returns {Promise<string>}
 */
export const readText = async (file) => decode(await readBytes(file));

/** @type {(file: string) => Promise<Uint8Array>} */
export const readBytes = async (file) => (file === '-' ? buffer(process.stdin) : readFileSync(file));

/** @type {(bytes: Uint8Array) => Promise<string>} */
export async function decode(bytes) {
  /** @type {typeof import('../www/src/publish/markdown/recorder.js')} */
  const { decodeFile } = await import(new URL('../dist/recorder.js', import.meta.url).href);
  return decodeFile(bytes);
}

/** @type {(option: string, text: string, min: number, max: number) => number} */
export function integer(option, text, min, max) {
  if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
  throw new UsageError(`--${option} must be an integer from ${min} to ${max}, not "${text}"`);
}
