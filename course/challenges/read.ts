// Reads an author's file. This module brings the YAML parser, so a page imports it on demand.

import { isMap, isNode, isScalar, isSeq, LineCounter, parseDocument } from 'yaml';
import * as is from '../../www/src/engine/arguments.js';
import { failureOf, RaftError } from '../../www/src/engine/error.js';
import { pageError } from '../../www/src/scenario/reasons.js';
import { checkedChallenge } from './shape.js';
import type { Challenge } from './types.js';
import { validate, validateSolution } from './validate.js';

const MAX_LENGTH = 200_000;

/**
 * Reads YAML or JSON, and lets the engine check the start, the conditions and the actions. A mistake rejects with a
 * `RaftError` whose code is `invalidChallenge`. Its message and `details.line` name the line. With `draft`,
 * the solution need not work yet.
 */
export async function readChallenge(text: string, { draft = false } = {}): Promise<Challenge> {
  const lineCounter = new LineCounter();
  let root: unknown;
  let offset: number | undefined;
  try {
    is.longText(MAX_LENGTH)(text, 'challenge');
    const document = parseDocument(text.replace(/\r(?!\n)/g, '\n'), {
      lineCounter,
      merge: true,
      prettyErrors: false,
      logLevel: 'error',
    });
    root = document.contents;
    const [mistake] = document.errors;
    offset = mistake?.pos[0];
    if (mistake) throw mistake;
    const challenge = checkedChallenge(document.toJS());
    await validate(challenge);
    if (!draft) await validateSolution(challenge);
    return challenge;
  } catch (error) {
    const failure = failureOf(
      error instanceof RaftError ? error : pageError('textNotYaml', { cause: failureOf(error).message }),
    );
    if (failure.code === 'loadFailed' || failure.code === 'panic') throw error;
    const { path = '', ...details } = Object(failure.details);
    const line = Math.max(1, lineCounter.linePos(offset ?? offsetOf(root, path) ?? aliasOffset(text, error)).line);
    // As in the text form, the path starts with the line.
    const place = { line, path: `line ${line}: ${path}`.replace('challenge.', '') };
    const message = `line ${line}: ${failure.message.replace(/^challenge\./, '')}`;
    throw new RaftError('invalidChallenge', message, { ...details, ...place }, failure);
  }
}

/** Where a path such as `challenge.goal[1].ms` leads in the file, or else the last part of it that exists. */
function offsetOf(root: unknown, path: string): number | undefined {
  let node = root;
  let offset: number | undefined;
  for (const key of path.match(/[^.[\]]+/g)?.slice(1) ?? []) {
    const pair = isMap(node) ? node.items.find((item) => isScalar(item.key) && String(item.key.value) === key) : null;
    node = isSeq(node) ? node.items[Number(key)] : pair?.value;
    const place = pair?.key ?? node;
    if (!isNode(place)) break;
    offset = place.range?.[0] ?? offset;
  }
  return offset;
}

/** A text that starts with *emphasis* and has no quotes is an unknown alias, which the parser reports without a place. */
function aliasOffset(text: string, error: unknown): number {
  const [, name] = error instanceof ReferenceError ? error.message.split('alias): ') : [];
  return name ? Math.max(0, text.indexOf(`*${name}`)) : 0;
}
