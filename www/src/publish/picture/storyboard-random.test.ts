// In random stories, a storyboard's cells, roles, terms, partitions and remarks agree with the engine, and its texts do not collide.

import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { Random } from '../../../../course/challenges/exercises/random.js';
import { leads, randomMove } from '../../../testing/random-moves.js';
import { isMajority, keyOf, names, RunTruth } from '../../../testing/run-truth.js';
import { seedsUpTo, sized } from '../../../testing/sized.js';
import { checkTexts, writtenIn } from '../../../testing/storyboard-marks.js';
import { KIND_NAMES } from '../../analysis/index.js';
import { type Action, Cluster, RaftError, type ServerView } from '../../engine.js';
import { en as t } from '../../i18n/en/index.js';
import type { Moment } from '../../scenario/presentation/story.js';
import { buildStory, pacedRun } from '../../store/playback/run-ahead.js';
import { range, sum } from '../../views/rows/lists.js';
import { shapeOf } from '../../views/shared/cluster/server-shapes.js';
import type { Column } from '../../views/storyboard/facts/board.js';
import { type Place, planOf } from '../../views/storyboard/layout/plan.js';
import { BOX, MARK } from '../../views/storyboard/layout/sizes.js';
import { type Board, drawStoryboard, readBoard } from '../../views/storyboard/storyboard.js';
import { LIGHT } from '../poster/colours.js';
import { optionsOf } from './picture.js';

const CAPTIONS = 6;
const MOVES_PER_CAPTION = 2;
/** The room in pictures of 320, 360 and 680 px. */
const WIDTHS = [304, 344, 648];

/** What the engine says at one caption. `refusers` have refused a request after the step `since`. */
function truthAt(run: Cluster, truth: RunTruth, since: number) {
  const frame = run.frame();
  const ids = frame.servers.map(({ id }) => id);
  return {
    refusers: run
      .lastEvents({ kinds: ['refused'], limit: 20 })
      .flatMap(({ step, server }) => (step > since ? server : [])),
    views: ids.map((id) => run.inspect(id)),
    logs: ids.map((id) => run.log(id)),
    cuts: new Set(ids.flatMap((from) => ids.flatMap((to) => (frame.cut(from, to) ? `${from} ${to}` : [])))),
    committed: new Set(truth.committed.keys()),
    votes: structuredClone(truth.votes),
    configurations: [...truth.configurations],
    messages: frame.messages.slice(0, frame.header.messages).map(({ kind }) => String(KIND_NAMES[kind])),
  };
}
type Truth = ReturnType<typeof truthAt>;

async function randomStory(seed: number): Promise<{ board: Board; truths: Truth[] }> {
  const random = new Random(seed);
  const isSlow = seed % 5 === 0;
  const rules = seed % 3 > 0 ? { preVote: false, checkQuorum: false } : {};
  using run = await Cluster.create({ servers: random.between(3, 6), spares: 1, seed, rules });
  const truth = new RunTruth(run);
  const act = (action: Action) => {
    try {
      run.act(action);
    } catch (error) {
      // The engine refuses an action that does not fit the server's state.
      if (!(error instanceof RaftError) || error.code === 'internal') throw error;
    }
    truth.update();
  };
  const wait = (ms: number) => {
    const untilMs = run.frame().header.timeMs + ms;
    while (run.frame().header.timeMs < untilMs && run.step()) truth.update();
  };
  const moments: Moment[] = [];
  const truths: Truth[] = [];
  wait(350);
  for (const number of range(1, CAPTIONS)) {
    for (const _ of range(1, MOVES_PER_CAPTION)) {
      randomMove(run, truth, random, isSlow).forEach(act);
      if (random.chance(0.1)) act({ type: 'cut', a: 1, b: 2, oneWay: random.chance(0.5) });
      wait(random.pick([10, 60, 350]));
    }
    const { step, timeMs } = run.frame().header;
    moments.push({ step, timeMs, number, text: { en: 'Something happens here. '.repeat(random.between(1, 3)) } });
    truths.push(truthAt(run, truth, moments.at(-2)?.step ?? 0));
  }
  const story = buildStory(pacedRun(run), 0, moments, moments[0] as Moment, moments.at(-1) as Moment);
  const { step } = run.frame().header;
  const board = readBoard([{ run, story, t }], optionsOf({ show: 'storyboard caption' }), []);
  assert.equal(run.frame().header.step, step, 'the run is put back');
  return { board, truths };
}

const idsIn = (text = ''): number[] => [...text.matchAll(/S(\d)/g)].map(([, id]) => Number(id));
const viewOf = ({ views }: Truth, id: number | string | undefined) => views[Number(id) - 1] as ServerView;
const isQuorum = (voters: readonly number[], need: number, count: number) =>
  voters.length === count && need === Math.floor(count / 2) + 1;

/** For each kind of remark: its form, and whether it is true. */
const REMARKS: Record<string, [RegExp, (parts: string[], truth: Truth) => boolean]> = {
  flight: [
    /^(.+) in flight$/,
    ([name], { messages }) => {
      const types = { vote: 'RequestVoteReply', refusal: 'VoteReply', 'pre-vote': 'PreVoteReply', rejection: 'Reply' };
      const type = { ...types, heartbeat: 'AppendEntries' }[name as string] ?? String(name);
      return messages.some((kind) => kind.endsWith(type));
    },
  ],
  cut: [
    /^(.+) cut$/,
    ([links = ''], { cuts }) =>
      links.split(', ').every((link) => {
        const [from, to] = idsIn(link);
        return cuts.has(`${from} ${to}`) && cuts.has(`${to} ${from}`) === link.includes('–');
      }),
  ],
  quorum: [
    /^quorum (\d) of (\d)$/,
    ([need, count], { views }) =>
      (views.some(leads) ? views.filter(leads) : views).some(
        ({ configuration: { voters, votersOutgoing } }) =>
          votersOutgoing.length === 0 && isQuorum(voters, Number(need), Number(count)),
      ),
  ],
  voters: [
    /^(?:(.+): )?quorum (\d of S.+)$/,
    ([owners, sets = ''], truth) => {
      const fits = ({ configuration: { voters, votersOutgoing } }: ServerView) =>
        [votersOutgoing, voters]
          .filter((set) => set.length > 0)
          .map((set) => `${Math.floor(set.length / 2) + 1} of ${set.map((id) => `S${id}`).join(', ')}`)
          .join(' and ') === sets;
      return owners ? idsIn(owners).every((id) => fits(viewOf(truth, id))) : truth.views.some(fits);
    },
  ],
  onlyVoter: [
    /^(.+): quorum needs only S(\d)$/,
    ([owners, voter], truth) =>
      idsIn(owners).every((id) => {
        const { voters, votersOutgoing } = viewOf(truth, id).configuration;
        return `${[...votersOutgoing, ...voters]}` === voter;
      }),
  ],
  votes: [
    /^(.+): (old |new )?(\d) of (\d)(?: (?:pre-)?votes)?$/,
    ([servers, half, have, count], truth) =>
      idsIn(servers).every((id) => {
        const { role, configuration } = viewOf(truth, id);
        const voters = half === 'old ' ? configuration.votersOutgoing : configuration.voters;
        const counted = voters.filter((voter) => truth.votes.get(id)?.includes(voter));
        return /candidate/i.test(role) && counted.length === Number(have) && voters.length === Number(count);
      }),
  ],
  learner: [
    /^(.+): learner$/,
    ([servers], { configurations }) =>
      idsIn(servers).every((id) => configurations.some(({ learners }) => learners.includes(id))),
  ],
  leaving: [
    /^(.+): leaving$/,
    ([servers], { configurations }) => idsIn(servers).every((id) => configurations.some((one) => !names(one, id))),
  ],
  refused: [/^Client operator at S(\d): .* → refused/, ([id], { refusers }) => refusers.includes(Number(id))],
  disjoint: [
    /^Two majorities with no server in common: (\{.+?\}) of .+ and (\{.+?\}) of/,
    ([a, b], { views }) =>
      idsIn(a).every((id) => !idsIn(b).includes(id)) &&
      [a, b].every((set) => views.some(({ configuration }) => isMajority(configuration, idsIn(set)))),
  ],
};

function checkRemarks({ remarks }: Column, truth: Truth, seen: Set<string>): void {
  const texts = remarks.map(({ text }) => text.replace(/\s/g, ' '));
  for (const text of texts) {
    const [kind, [form, isTrue]] = Object.entries(REMARKS).find(([, [one]]) => one.test(text)) ?? assert.fail(text);
    assert(isTrue(form.exec(text)?.slice(1) ?? [], truth), `"${text}" is false`);
    seen.add(kind);
  }
  // A remark is repeated for as long as it is true.
  for (const { id, role, status } of truth.views)
    if (role === 'candidate' && status === 'up')
      assert(
        texts.some((text) => REMARKS.votes?.[0].test(text) && idsIn(text).includes(id)),
        `the votes of S${id}`,
      );
}

/** Checks the marks of one column. `yOf` gives the middle of a server's row. */
function checkPlace(
  board: Board,
  marks: ReturnType<typeof drawStoryboard>['marks'],
  place: Place,
  yOf: (id: number) => number,
  truth: Truth,
  seen: Set<string>,
): void {
  const { column, spans, x } = place;
  const written = writtenIn(marks);
  const paths = marks.flatMap((mark) => {
    const [, left = 0, top = 0] = (mark.kind === 'path' && /^M([-\d.]+) ([-\d.]+)/.exec(mark.d)?.map(Number)) || [];
    return mark.kind === 'path' ? { ...mark, left, top } : [];
  });
  for (const { id, role, status, currentTerm } of truth.views) {
    const { entries, lastIncludedIndex, lastIndex } = truth.logs[id - 1] as Truth['logs'][number];
    if (!column.rows.has(id)) {
      assert.equal(lastIndex, 0, `S${id} has no row`);
      continue;
    }
    const y = yOf(id);
    const textsIn = (left: number, px: number) =>
      written.flatMap((one) => {
        const centre = (one.left + one.right) / 2;
        return one.y === y && left <= centre && centre <= left + px ? one.text : [];
      });
    const [shape] = paths.filter(({ matrix }) => matrix[4] === x + MARK.radius && matrix[5] === y);
    const look = status === 'up' ? role : status;
    assert.equal(shape?.d, shapeOf(look, look === 'leader' || look === 'candidate' ? 9 : 8), `the shape of S${id}`);
    if (look !== 'follower')
      assert.equal(
        shape?.stroke ?? shape?.fill,
        LIGHT[look === 'preCandidate' ? 'precandidate' : look],
        `the colour of S${id}`,
      );
    const term = board.showsTerms.servers && status !== 'crashed' ? [String(currentTerm)] : [];
    assert.deepEqual(textsIn(x, 2 * MARK.radius), term, `the term of S${id}`);
    if (!board.showsTerms.servers) assert.equal(currentTerm, board.onlyTerm);
    seen.add(look);
    assert(lastIndex <= (spans.at(-1)?.last ?? 0), `the log of S${id} is drawn to its end`);
    if (lastIncludedIndex > 0) {
      assert(
        textsIn(x, place.px).some((text) => text.endsWith(`≤${lastIncludedIndex}`)),
        `the snapshot of S${id}`,
      );
      seen.add('snapshot');
    }
    for (const [i, { first, last, kind, px }] of spans.entries()) {
      if (last <= lastIncludedIndex || kind === 'omitted') continue;
      const left = x + MARK.px + sum(spans.slice(0, i).map((span) => span.px + BOX.gapPx));
      const what = `entries ${first} to ${last} of S${id}`;
      const own = entries.filter(({ index }) => first <= index && index <= last);
      const edges = paths.filter(
        (one) => left <= one.left && one.left <= left + px && Math.abs(y - BOX.height / 2 - one.top) <= 1,
      );
      const isLost = column.rows.get(id)?.boxes.get(first)?.kind === 'lost';
      assert.equal(own.length, edges.length > 0 && !isLost ? last - first + 1 : 0, `${what} are drawn`);
      const texts = textsIn(left, px);
      for (const entry of own) {
        assert.equal(
          edges.some(({ dash }) => dash.length > 0),
          !truth.committed.has(keyOf(entry)),
          `${what} are dashed`,
        );
        if (kind === 'prefix') continue;
        if (board.showsTerms.entries) assert.equal(texts[0], String(entry.term), `the term of ${what}`);
        else assert.equal(entry.term, board.onlyTerm);
        const command = texts.at(board.showsTerms.entries ? 1 : 0)?.replaceAll(' ', '');
        if (entry.kind !== 'command' || first < last) continue;
        if (command) assert([entry.text, `#${first}`].includes(command), `${what} say ${command}`);
        else assert(board.showsTerms.entries, `${what} are blank`);
        seen.add(command ? 'command' : 'term');
      }
      if (own.length > 1) seen.add(kind === 'prefix' ? kind : 'fold');
    }
  }
  const order = column.order.filter((id) => column.rows.has(id));
  const isCut = (a: number, b: number) => truth.cuts.has(`${a} ${b}`) && truth.cuts.has(`${b} ${a}`);
  const walls = paths.filter(({ dash, left }) => dash[0] === 4 && left === x - 2);
  for (const [i, id] of order.slice(1).entries()) {
    const isApart = order.slice(0, i + 1).every((a) => order.slice(i + 1).every((b) => isCut(a, b)));
    const hasWall = walls.some(({ top }) => yOf(order[i] as number) < top && top < yOf(id));
    assert.equal(hasWall, isApart, `the wall above S${id}`);
    if (hasWall) seen.add('wall');
  }
}

async function checkStory(seed: number, seen: Set<string>): Promise<void> {
  const { board, truths } = await randomStory(seed);
  const truthOf = ({ moment }: Column) => truths[moment.at] as Truth;
  for (const column of board.columns) checkRemarks(column, truthOf(column), seen);
  for (const width of WIDTHS) {
    const drawing = drawStoryboard(board, { width, palette: LIGHT });
    checkTexts(drawing);
    const { bands, rowPx } = planOf(board, width);
    for (const { places, rowsY } of bands)
      for (const place of places) {
        const { moment, order } = place.column;
        const yOf = (id: number) => Number(drawing.columns[moment.at]?.y) + rowsY + (order.indexOf(id) + 0.5) * rowPx;
        checkPlace(board, drawing.marks, place, yOf, truthOf(place.column), seen);
      }
    const all = writtenIn(drawing.marks)
      .map(({ text }) => text)
      .join('')
      .replace(/\s/g, '');
    for (const { text } of board.columns.flatMap(({ remarks }) => remarks))
      assert(all.includes(text.replace(/\s/g, '')), `"${text}" is drawn`);
  }
}

test('random stories', async () => {
  const seen = new Set<string>();
  const failures: string[] = [];
  for (const seed of sized({ ci: seedsUpTo(6), full: seedsUpTo(40) }))
    await checkStory(seed, seen).catch((error) => failures.push(`seed ${seed}: ${error}`));
  expect(failures).toEqual([]);
  expect([...seen]).toEqual(
    expect.arrayContaining(['leader', 'candidate', 'crashed', 'wall', 'snapshot', 'command', 'quorum', 'votes']),
  );
});
