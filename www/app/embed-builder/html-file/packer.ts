// Packs a baked figure, and the files that `bake` would copy for it, into one HTML file.

import type { PartList } from '../../../src/bake/package-files.js';
import type { StandaloneFigure } from '../../../src/bake/standalone.js';
import { recordFigure } from '../../../src/record-figure.js';
import { escapeAttribute } from '../../../src/state/embedding.js';
import type { Figure } from '../../embed/figure.js';
import type { Appearance } from '../appearance.js';
import { type Bytes, linkChunks } from './chunks.js';
import { FigureFileError, MAX_BYTES, sourceTags } from './format.js';
import runtime from './runtime.js?raw';

export interface FileContent {
  figure: Figure;
  appearance: Appearance;
  title: string;
  /** The hash with which the Embed page reopens the figure. */
  address: string;
  /** The poster of a figure that cannot be baked. */
  image: Record<'src' | 'alt', string>;
}

/** @throws {FigureFileError} */
export async function packFigure(content: FileContent): Promise<Blob> {
  const { attributes, script } = content.figure;
  if (attributes.src?.startsWith('#') === false) throw new FigureFileError('otherFile');
  if (!/^(none|mini)$/.test(attributes.controls ?? 'none') || attributes.layout === 'lesson')
    throw new FigureFileError('notFigure');
  const [{ bakeStandalone, chooseFiles }, light, whole] = await Promise.all([
    import('../../../src/bake/picture-renderer.js'),
    partsIn('light/'),
    partsIn(''),
  ]).catch(missing);
  // The package's build adds this part last.
  if (!whole.engine) missing();

  const given = {
    ...attributes,
    ...content.appearance,
    ...(script !== undefined && { source: script }),
    loading: 'eager',
  };
  const baked = await bakeStandalone(given, recordFigure, content.image);
  const { folder, names } = chooseFiles(['script', ...baked.parts], { light, whole });
  const [licences, files] = await Promise.all([
    readText(`${folder}figure-licenses.txt`),
    Promise.all(names.map(async (name) => [name, await read(folder + name)] as const)),
  ]).catch(missing);
  const { modules, binaries } = linkChunks(files);
  const data = await Promise.all(Object.entries({ modules: JSON.stringify(modules), ...binaries }).map(dataTag));
  const file = new Blob([documentOf(content, baked, data, licences)], { type: 'text/html' });
  if (file.size > MAX_BYTES) throw new FigureFileError('tooLarge');
  return file;
}

function missing(cause?: unknown): never {
  throw new FigureFileError('missingParts', { cause });
}

/** A file of the site. Names without a hash are revalidated, so that all files are of one build. */
async function read(path: string): Promise<Bytes> {
  const response = await fetch(path, { cache: path.includes('assets/') ? 'default' : 'no-cache' });
  // Some hosts answer with a page for a missing file.
  if (!response.ok || response.headers.get('Content-Type')?.startsWith('text/html'))
    throw new Error(`${path} is missing`);
  return new Uint8Array(await response.arrayBuffer());
}

const readText = async (path: string): Promise<string> => new TextDecoder().decode(await read(path));

const partsIn = async (folder: string): Promise<PartList> => JSON.parse(await readText(`${folder}baked-files.json`));

/** Holds base64 of gzip. */
async function dataTag([name, content]: [string, string | Bytes]): Promise<string> {
  const zipped = new Blob([content]).stream().pipeThrough(new CompressionStream('gzip'));
  const bytes = new Uint8Array(await new Response(zipped).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return `<script type="text/plain" data-file="${name}">${base64}</script>`;
}

function documentOf(
  { appearance: { lang, theme }, title, address }: FileContent,
  { html, styles, parts }: StandaloneFigure,
  data: string[],
  licences: string,
): string {
  return `<!doctype html>
<html lang="${escapeAttribute(lang)}">
<head>
<meta charset="utf-8">
${sourceTags(address)}
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeAttribute(title)}</title>
<link rel="icon" href="data:,">
${parts.includes('engine') ? '' : '<meta name="raft-playground-engine" content="none">'}
<style>${styles}
:root{color-scheme:${/^(light|dark)$/.test(theme) ? theme : 'light dark'};font:16px/1.5 system-ui,sans-serif}
body{margin:0 auto;padding:8px;max-width:680px}
body.framed{padding:0;max-width:none}
body>raft-playground[loading]{margin:0}
raft-playground::part(playground){box-shadow:none}</style>
</head>
<body>
${html}
${data.join('\n')}
<script type="module">${runtime}</script>
<template id="licences">
${licences.replaceAll('<', '&lt;')}</template>
</body>
</html>
`;
}
