// @module-tag basic

import { expect, test } from 'vitest';
import type { Selection } from '../../analysis/index.js';
import { decodeLink, encodeLink } from '../../engine/formats/link.js';
import { selectionIn, selectionText } from '../selection.js';
import { originKey } from '../session/session.js';
import { detectKind, kindOf } from '../sources/file-kind.js';
import { openSource } from '../sources/source.js';

test('a selection survives a round trip through a link', () => {
  const all: Selection[] = [
    { kind: 'server', id: 3 },
    { kind: 'message', id: 1_234 },
    { kind: 'link', a: 1, b: 5 },
  ];
  for (const selection of all) expect(selectionIn(`#v1:abc&select=${selectionText(selection)}`, 5)).toEqual(selection);
});

test('a link with an invalid selection selects nothing', () => {
  for (const text of ['S0', 'S6', 'S1-S1', 'S1-S9', 'm', 'x3', 'S3 ', '<b>', ''])
    expect(selectionIn(`#v1:abc&select=${text}`, 5), text).toBeNull();
  expect(selectionIn('#v1:abc', 5)).toBeNull();
  expect(selectionIn('{"title":"&select=S1"}', 5)).toBeNull();
});

test('extra parameters do not change the run in a link', async () => {
  const link = await encodeLink('{"version":1}');
  expect(await decodeLink(link)).toBe('{"version":1}');
  expect(await decodeLink(`${link}&select=S3`)).toBe('{"version":1}');
  await expect(decodeLink(`${link.slice(0, -4)}&select=S3`)).rejects.toMatchObject({ code: 'badLink' });
});

test('the kind of a document is recognized by its required fields', () => {
  expect(kindOf({ format: 'raft-playground-trace', version: 1 })).toBe('trace');
  expect(kindOf({ version: 1, scenario: {}, branches: [] })).toBe('recording');
  expect(kindOf({ version: 1, id: 'x', title: {}, cluster: {}, script: [] })).toBe('scenario');
  expect(kindOf({ version: 1, id: 'x', title: {}, cluster: {} })).toBe('scenario');
  for (const other of [null, 5, 'text', [], {}, { traceEvents: [] }, { format: 'other' }])
    expect(kindOf(other)).toBeNull();
});

test('a scenario with comments, trailing commas and shorthands opens, also with its rule switched', async () => {
  const text = `// A comment that mentions :invoke
    { "version": 1, "id": "x", "title": "See http://a, ]", "rule": "pre-vote", /* on */
      "cluster": { "servers": 3, "rules": { "pre-vote": true, }, }, }`;
  expect(detectKind('x.txt', text)).toEqual({ is: 'scenario' });
  expect(detectKind('x.txt', text.slice(0, -3)).is).toBe('notJson');
  const cluster = await openSource({ text, rule: 'off' });
  expect(cluster.experiment.title).toEqual({ en: 'See http://a, ]' });
  expect(cluster.rules().find(({ name }) => name === 'preVote')?.on).toBe(false);
  cluster.dispose();
});

test('equal sources have the same session origin', () => {
  expect(originKey({ servers: 5, seed: undefined })).toBe(originKey({ servers: 5 }));
  expect(originKey({ servers: 5 })).not.toBe(originKey({ servers: 3 }));
  expect(originKey({ src: '#v1:a' })).not.toBe(originKey({ src: '#v1:b' }));
});
