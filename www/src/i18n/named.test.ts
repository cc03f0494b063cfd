import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scanFolder } from '../../testing/scan.js';
import type { EventPayload } from '../analysis/index.js';
import { Cluster } from '../engine.js';
import { en } from './en/index.js';
import { withPanelWords } from './index.js';
import { withNames } from './named.js';
import { zh } from './zh/index.js';

const NAMES = ['Alice', 'Bob', '北京', 'Dave', 'Eve', 'Fay', 'Gil', 'Hal', 'Ivy'];
const SCENARIOS = new URL('../../../scenarios/', import.meta.url);

const write = (key: string, value: string) =>
  ({ kind: 'acted', server: 2, data: { type: 'clientWrite', client: 'a', key, value, server: 2 } }) as EventPayload;

test('no event of a scenario mentions an id, in either language', async () => {
  const languages = [en, zh].map((t) => withNames(t, () => ({ names: NAMES })));
  const files = scanFolder(SCENARIOS).filter((name) =>
    /^(figure-8|stale-read|joint|snapshot|transfer).*\.json/.test(name),
  );
  expect(files.length).toBeGreaterThan(2);
  for (const file of files) {
    const cluster = await Cluster.fromScenario(readFileSync(new URL(file, SCENARIOS), 'utf8'));
    cluster.runScript();
    const sentences = cluster.events().flatMap((event) => languages.map((t) => t.happened(event)));
    cluster.dispose();
    expect(sentences.filter((text) => /\bS\d/.test(text))).toEqual([]);
    expect(sentences.join()).toContain('Alice');
  }
});

test('captions, keys and values stay as written', () => {
  const t = withNames(en, () => ({ names: NAMES }));
  expect(t.words({ en: 'S2 is Bob' })).toBe('S2 is Bob');
  expect(t.happened(write('S3', 'S1'))).toBe('client a writes S3 = S1 at Bob');
});

test('the sentences that spell out "Server 2" use the name too', () => {
  const [english, chinese] = [en, zh].map((t) => withNames(t, () => ({ names: ['Alice'] })));
  expect(english?.saysLeader(1, 3)).toBe('Alice became leader in term 3.');
  expect(chinese?.serverTitle(1, 'leader')).toBe('Alice · Leader');
  const message = { from: 1, to: 2, term: 3, success: -1, entries: 0 } as never;
  expect(english?.messageLabel(message, 'RequestVote')).toMatch(/^RequestVote from Alice to S2, term 3/);
  expect(chinese?.messageLabel(message, 'RequestVote')).toMatch(/^RequestVote，从 Alice 到 S2，任期 3/);
  expect(english?.serverTitle(2, 'leader')).toBe('Server 2 · Leader');
});

test('a label is written without a value', () => {
  const [english, chinese] = [en, zh].map((t) => withNames(t, () => ({ labels: ['pay Bob'] })));
  expect(english?.happened(write('pay Bob', ''))).toBe('client a writes pay Bob at S2');
  expect(chinese?.happened(write('pay Bob', ''))).toBe('客户端 a 写入 pay Bob（发往 S2）');
  expect(english?.happened(write('pay Bob', '5'))).toBe('client a writes pay Bob = 5 at S2');
});

test('an empty value is written as ""', () => {
  expect(en.happened(write('e', ''))).toBe('client a writes e = "" at S2');
  expect(zh.happened(write('e', ''))).toBe('客户端 a 写入 e = ""（发往 S2）');
});

test('a name that looks like an id is put in once, also in strings that load later', async () => {
  const display = () => ({ names: ['S0', 'S1', 'S2'] });
  const t = await withPanelWords(withNames(withNames(en, display), display));
  expect([t.serverName(3), t.linkTitle(1, 2), t.history.server(3)]).toEqual(['S2', 'Link S0 – S1', 'handled by S2']);
});
