// Names of configurations: how a text gives them, and which entries they reach. `; ` separates lines.

import { describe, expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import type { Cluster } from '../../engine.js';
import { en } from '../../i18n/en/index.js';
import { withNames } from '../../i18n/named.js';
import { describeWindow } from '../../views/shared/logs/labels.js';
import { keyTexts, serverConfigurationName } from '../presentation/configuration-names.js';
import { displayIn, displayOf, readDisplay, withDisplayLink } from '../presentation/display.js';
import { captionHighlights, inSecondRun } from '../presentation/highlight.js';
import { highlightText } from '../presentation/highlight-text.js';
import { suggest } from './completion.js';
import { parse } from './parser/parse.js';

const lines = (text: string) => text.replaceAll('; ', '\n');
const open = (text: string, rule?: string) => openCluster({ script: lines(text), ...(rule && { rule }) });
const stringsOf = (run: Cluster) => withNames(en, () => displayOf(run));
const labelsOf = (run: Cluster, server: number) =>
  [...describeWindow(run, run.log(server), stringsOf(run)).values()].map(({ labels }) => labels[0]);

const LED = 'servers a b c; elect a';

describe('reading', () => {
  test.each([
    ['promote c giving Cu', { type: 'promote', server: 3, giving: 'Cu' }],
    ['promote c to voter GIVING Cu nowait # why', { server: 3, giving: 'Cu', waits: false }],
    ['promote c nowait, giving Ｃｕ', { server: 3, giving: 'Cu', waits: false }],
    ['add d as learner giving "C one"', { type: 'addLearner', server: 4, giving: 'C one' }],
    ["add d at once giving C'", { type: 'addVoter', giving: "C'" }],
    ['change a d via C_old,new giving C(1)', { servers: [1, 4], via: 'C_old,new', giving: 'C(1)' }],
    ['change a b giving C1 nowait via C01', { servers: [1, 2], via: 'C01', giving: 'C1', waits: false }],
    ['change a b via C01', { servers: [1, 2], via: 'C01' }],
    ['change a b giving a', { servers: [1, 2], giving: 'a' }],
    ['change a b giving c', { servers: [1, 2], giving: 'c' }],
    ['change a b giving "c"', { servers: [1, 2], giving: 'c' }],
    ['force a at snapshot giving Cf', { targets: [1], isAtSnapshot: true, giving: 'Cf' }],
  ])('%s', (line, command) => {
    expect(parse(`servers a b c\n${line}`).statements).toMatchObject([command]);
  });

  test.each([
    ['servers a via giving b; change a via b', { servers: [1, 2, 4] }],
    ['servers a via giving b; change a giving via nowait', { servers: [1, 3, 2] }],
    ['servers a via giving b; change a giving new', { servers: [1, 3, 5] }],
    ['servers a via giving b; force a giving b', { targets: [1, 3, 4] }],
    ['servers a called b; change a called b', { servers: [1, 2, 3] }],
    ['servers a b; change a "via" b', { servers: [1, 3, 2] }],
    ['servers a b; change a Irving gaming b', { servers: [1, 3, 4, 2] }],
    ['servers a b; change a "givng" b', { servers: [1, 3, 2] }],
    ['servers a b; add learner giving nowait', { server: 3 }],
    ['servers a b; add node via as learner', { server: 3 }],
  ])('a server keeps such a name: %s', (text, command) => {
    const [statement] = parse(lines(text)).statements;
    expect(statement).toMatchObject(command);
    expect(Object.keys(statement ?? {})).not.toEqual(expect.arrayContaining([expect.stringMatching(/^(giving|via)$/)]));
  });

  test('the editor offers the words where they can stand', () => {
    const offers = (line: string) => suggest(line, 'servers 3').options.map(({ label }) => label);
    expect(offers('change S1 S2 ')).toEqual(expect.arrayContaining(['via', 'giving']));
    expect(offers('remove S1 ')).toEqual(['nowait', 'giving']);
    expect(offers('change S1 S2 giving ')).toEqual([]);
    expect(offers('initial ')).toEqual(['configuration']);
  });
});

test.each([
  ['remove c as Cu', /line 3: .*write: remove c giving Cu/],
  ['add d as learner named Cu nowait', /write: add d as learner giving Cu/],
  ['change a b called Cu', /write: change a b giving Cu/],
  ['add d as observer', /unexpected "observer" \(example: add S4 as learner\)/],
  ['add d as Follower', /unexpected "Follower" \(example: add S4 as learner\)/],
  ['change a b givng C1', /unexpected "givng".*giving/],
  ['change a b Givign C1 nowait', /unexpected "Givign".*giving/],
  ['change a b giving', /"giving" would be the name of a new server/],
  ['change a b giving C new', /"giving" would be the name of a new server/],
  ['change a b (giving C1)', /"giving" would be the name of a new server/],
  ['change a b via giving C1', /"via" would be the name of a new server/],
  ['remove c via Cu', /only "change".*giving Cu/],
  ['rule joint-consensus off; change a b via J', /the rule joint-consensus is on/],
  ['change a b giving new set', /quotes: giving "new set"/],
  ['initial configuration old set', /quotes: "old set"/],
  ['remove c giving C1 giving C2', /giving/],
  ['try remove c giving Cu', /refused change/],
  ['button "Go": remove c giving Cu', /a button cannot name/],
  ['initial configuration C0; remove c giving C0', /line 4: "C0" is already .* line 3; choose another name/],
  ['change a b via C giving C', /line 3: "C" is already/],
  ['highlight Cu; > Early.; remove c giving Cu', /line 3: no server has the configuration "Cu"/],
  ['isolate b; remove c giving Cu nowait; highlight b#Cu; > x', /line 5: b does not have the configuration "Cu"/],
  ['remove c giving Cu; highlight configuration:Cuu; > x', /no configuration is called "Cuu".*configuration:Cu/],
])('%s is an error', async (text, message) => {
  await expect(open(`${LED}; ${text}`)).rejects.toThrow(message);
});

test('entries, servers and the key have the names, also after a link', async () => {
  using run = await open(`${LED}; initial configuration C0; add d giving C1; change a d e via C12 giving C2`);
  run.runScript();
  expect(labelsOf(run, 1)).toEqual(['no-op', 'learner d', 'C1', 'learner e', 'C12', 'C2']);
  expect(serverConfigurationName(run, 1, stringsOf(run))).toBe('C2');
  expect(serverConfigurationName(run.at(0), 1, stringsOf(run))).toBe('C0');
  // A spare knows no configuration.
  expect(serverConfigurationName(run.at(0), 5, stringsOf(run))).toBeUndefined();
  expect(keyTexts(stringsOf(run))).toEqual([
    'Voters:',
    'C0 = {a, b, c}',
    'C1 = {a, b, c, d}',
    'C12 = {a, b, c, d} → {a, d, e}',
    'C2 = {a, d, e}',
  ]);
  expect(displayIn(withDisplayLink('#v1:x', displayOf(run))).configurations).toEqual(displayOf(run).configurations);
  expect(readDisplay({ configurations: [{ name: 'C0', voters: 'all' }] })).toEqual({});
});

test('a name changes no hash', async () => {
  using named = await open(`${LED}; initial configuration C0; change a b via J giving C1`);
  using plain = await open(`${LED}; change a b`);
  expect(named.experiment).toEqual(plain.experiment);
});

test('a later entry with the same members, or another one in the same place, does not get the name', async () => {
  using run = await open(`${LED}; demote c giving Cd; promote c; demote c`);
  run.runScript();
  expect(labelsOf(run, 1)).toEqual(['no-op', 'Cd', 'voter c', 'demote c']);
  const [request] = run.events().filter(({ kind }) => kind === 'configurationChanged');
  run.seek(Number(request?.step) - 1);
  run.act({ type: 'changeMembership', demote: 2 });
  expect(labelsOf(run, 1)).toEqual(['no-op', 'demote b']);
});

test('the end of a joint change has its name under a leader that the text did not foresee', async () => {
  using run = await open(`${LED}; change b c via J giving C1 nowait; wait for replication; > Stored.`);
  run.seek(0);
  while (run.log(2).lastIndex < 2 || run.log(3).lastIndex < 2) run.step();
  run.act({ type: 'crash', server: 1 });
  run.act({ type: 'timeout', server: 2 });
  run.advance(500);
  expect(labelsOf(run, 2)).toEqual(['no-op', 'J', 'no-op', 'C1']);
});

test('a snapshot and a forced recovery keep a name', async () => {
  using run = await open(`${LED}; remove c giving C1; snapshot a b; force b giving Cf`);
  run.runScript();
  expect([1, 2].map((id) => serverConfigurationName(run, id, stringsOf(run)))).toEqual(['C1', 'Cf']);
});

test('the key tells apart names that differ only in learners, or in the middle of a long name', async () => {
  const long = (middle: string) => `"a very long name ${middle} of a configuration"`;
  using run = await open(`${LED}; initial configuration ${long('1')}; add d as learner giving ${long('2')}`);
  expect(keyTexts(stringsOf(run)).slice(1)).toEqual([
    'a very lo…iguration (1) = {a, b, c}',
    'a very lo…iguration (2) = {a, b, c} + learners {d}',
  ]);
});

test('without names, several joint changes are labelled by their voters', async () => {
  using one = await open(`${LED}; change a b`);
  using two = await open(`${LED}; change a b; change a`);
  for (const run of [one, two]) run.runScript();
  expect(labelsOf(one, 1)).toEqual(['no-op', 'C_old,new', 'C_new']);
  expect(labelsOf(two, 1)).toEqual(['no-op', '{a,b,c} → {a,b}', '{a,b}', '{a,b} → {a}', '{a}']);
});

test.each([
  ['highlight Cu', 'S1#2-2 S2#2-2'],
  ['highlight cu, commit', 'commit S1#2-2 S2#2-2'],
  ['highlight b#Cu', 'S2#2-2'],
  ['highlight c', 'S3'],
  ['highlight configuration:c', 'S3'],
  ['highlight configuration:Cu configuration', 'configuration S1#2-2 S2#2-2'],
  ['note Cu new', 'note:S1#2-2=new'],
  ['note b#Cu new', 'note:S2#2-2=new'],
])('%s points at %s', async (line, targets) => {
  using run = await open(`${LED}; initial configuration c; isolate c; ${line}; remove c giving Cu; > Removed.`);
  expect(captionHighlights(displayOf(run)).map(highlightText)).toEqual([targets]);
});

test('each compared run has its own entries for a name and for its highlight', async () => {
  const text = `${LED}; compare no-op; write x = 1; remove c giving Cu; highlight a#Cu; > Removed.`;
  using on = await open(text);
  using off = await open(text, 'off');
  for (const run of [on, off]) run.runScript();
  expect([labelsOf(on, 1), labelsOf(off, 1)]).toEqual([
    ['no-op', 'x=1', 'Cu'],
    ['x=1', 'Cu'],
  ]);
  const [highlight = []] = captionHighlights(displayOf(on));
  expect(highlightText(inSecondRun(highlight, 1, displayOf(on), displayOf(off)))).toBe('S1#2-2');
});
