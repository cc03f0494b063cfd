// Plays every run of a lesson and checks its text against it. The tests and `npm run lesson` use this.

import { recentOperations } from '../../www/src/analysis/clients/requests.js';
import type { Scenario } from '../../www/src/analysis/index.js';
import { KIND_NAMES } from '../../www/src/analysis/index.js';
import { subjectOf } from '../../www/src/debugger/panel/moment.js';
import { BaselineRun } from '../../www/src/engine/baseline-run.js';
import { ContrastCluster } from '../../www/src/engine/contrast.js';
import type { Run } from '../../www/src/engine/run.js';
import { Cluster } from '../../www/src/engine.js';
import {
  type Bilingual,
  type Lesson,
  type LessonRun,
  plainText,
  runKey,
  versusOf,
} from '../../www/src/scenario/lessons/lesson.js';
import { hasMessage, type Target, targetsOf } from '../../www/src/scenario/presentation/highlight.js';
import { hasReached, type Moment, type Story } from '../../www/src/scenario/presentation/story.js';
import { lessonStory, type ScriptedRun, scriptedRun } from '../../www/src/store/playback/lesson-story.js';
import { DRAWINGS } from '../../www/src/views/drawings/registry.js';
import { Losses } from '../../www/src/views/ring/messages/losses.js';
import { Workshop } from '../../www/src/workshop.js';
import { comparisonProblems, type Side, sidesOf } from './comparisons.js';
import { baselineState, raftState } from './describe.js';
import { type Extension, unnamedExtensions, withoutExtensions } from './extensions.js';
import { checkedLesson } from './shape.js';

const MAX_ENGLISH = 240;
const MAX_CHINESE = 130;
/** Five seconds at the default speed. */
const MAX_SPAN = 5_000 * 0.04;
const CITATION = /§\s?\d|Figure \d|图 ?\d/;

/** A run that has been opened for checking. */
export interface OpenedRun extends ScriptedRun {
  state(): string;
  /** What the facts of a comparison are read from. */
  cluster: Cluster | ContrastCluster;
  /** What the views read. */
  viewed: Run;
  /** Whether the rule of a step has applied since the previous one. */
  hasApplied(moment: Moment, previous: Moment | undefined): boolean;
  /** Whether a highlight's target is on the screen. */
  shows(target: Target): boolean;
  holds(step: LessonRun['steps'][number]): boolean | Promise<boolean>;
  /** What goes wrong with the scenario's own script and expectations. */
  problems(): Promise<string[]>;
  dispose(): void;
}

/** The runs of a scenario, by their keys in a lesson. */
export async function runsOf(json: string): Promise<Map<string, Scenario>> {
  const { cluster, variants = [] } = JSON.parse(json) as Scenario;
  if (cluster.design) {
    const runs = await ContrastCluster.variants(json);
    return new Map(runs.map((run, i) => [variants[i - 1]?.id ?? 'main', run]));
  }
  const base = await Cluster.fromScenario(json);
  const runs = base.runs();
  base.dispose();
  return new Map(runs.map(({ name, scenario }) => [runKey(name), scenario]));
}

export async function openRun(scenario: Scenario): Promise<OpenedRun> {
  if (scenario.cluster.design) return openBaseline(scenario);
  const cluster = await Cluster.fromScenario(JSON.stringify(scenario));
  const isDrawn = await drawingCheck(cluster);
  return {
    ...scriptedRun(cluster),
    cluster,
    viewed: cluster,
    hasApplied: (moment, previous) => subjectOf(cluster, moment, previous).rule !== null,
    state: () => raftState(cluster),
    shows: (target) => isDrawn(target) && isOnScreen(cluster, target),
    holds: ({ claim }) => cluster.runUntil(claim, { maxSteps: 0 }).held,
    problems: async () => (cluster.runScript() ? cluster.problems() : ['the script does not end']),
    dispose: () => cluster.dispose(),
  };
}

/** Returns a test that fails for a drawing that would be empty at the run's current step. */
async function drawingCheck(run: Run): Promise<(target: Target) => boolean> {
  const loaded = Object.entries(DRAWINGS).map(async ([name, load]) => [name, (await load()).drawing] as const);
  const drawings = new Map(await Promise.all(loaded));
  return (target) => target.kind !== 'drawing' || drawings.get(target.name)?.facts(run, target) !== null;
}

function isOnScreen(cluster: Cluster, target: Target): boolean {
  const { servers } = cluster.frame();
  switch (target.kind) {
    case 'server':
      return target.id <= servers.length;
    case 'entries':
      return servers.some(({ id, lastIndex }) => id === (target.server ?? id) && lastIndex >= target.first);
    case 'messages':
      return (
        cluster.messages({ payloads: false }).some(({ kind, from, to }) => hasMessage([target], kind, from, to)) ||
        new Losses()
          .recent(cluster, cluster.frame())
          .some(({ kind, from, to }) => hasMessage([target], KIND_NAMES[kind], from, to))
      );
    case 'client':
      return recentOperations(cluster).some(({ client }) => client === target.name);
    default:
      return true;
  }
}

/** Only a script can evaluate a condition on another design, so its steps are script lines and a claim becomes an expectation. */
async function openBaseline(scenario: Scenario): Promise<OpenedRun> {
  const cluster = await ContrastCluster.fromScenario(scenario);
  const workshop = new Workshop({ worker: false });
  const play = async (script = scenario.script) =>
    (await workshop.playScenario(JSON.stringify({ ...scenario, script }))).problems;
  const run = new BaselineRun(cluster);
  const isDrawn = await drawingCheck(run);
  return {
    ...scriptedRun(run),
    cluster,
    viewed: run,
    hasApplied: () => false,
    state: () => baselineState(cluster),
    shows: (target) =>
      isDrawn(target) && (target.kind !== 'client' || cluster.history().some(({ client }) => client === target.name)),
    async holds({ at: { line, afterMs }, claim }) {
      const script = scenario.script
        ?.slice(0, line)
        .map((one, i) => (i + 1 === line ? { ...one, expect: claim } : one));
      return line !== undefined && afterMs === undefined && (await play(script)).length === 0;
    },
    problems: play,
    dispose() {
      workshop.dispose();
      cluster.dispose();
    },
  };
}

/** What is wrong with a lesson. `log` gets the text and the state of each step. */
export async function checkLesson(json: string, written: unknown, log?: (text: string) => void): Promise<string[]> {
  const lesson = checkedLesson(written);
  const runs = await runsOf(json);
  const problems = textProblems(JSON.parse(json), lesson);
  for (const key of Object.keys(lesson.runs)) if (!runs.has(key)) problems.push(`${key}: the scenario has no such run`);
  const sides = sidesOf(lesson);
  for (const [key, scenario] of runs) {
    const text = lesson.runs[key];
    log?.(`\n=== ${key}`);
    const found = text
      ? await runProblems(await openRun(scenario), text, sides.get(key), log)
      : ['the run has no text'];
    if (text) found.push(...viewProblems(text, scenario));
    if (text && found.length === 0) found.push(...(await extensionProblems(scenario, text, lesson.runs.main ?? text)));
    problems.push(...found.map((problem) => `${key}: ${problem}`));
  }
  return problems.length > 0 ? problems : comparisonProblems(lesson, sides, log);
}

/** A step's main view, and that of its charts, must be among its views. */
function viewProblems({ steps, view: ofRun }: LessonRun, { cluster }: Scenario): string[] {
  return steps.flatMap(({ main, view = ofRun, highlight }, i) => {
    const views = cluster.design ? ['ring', 'history'] : ['ring', 'logs', view];
    const needed = new Set([main, highlight?.includes('chart:') ? 'metrics' : undefined]);
    return [...needed].flatMap((one) => (one && !views.includes(one) ? `step ${i + 1} lacks the view ${one}` : []));
  });
}

async function runProblems(
  opened: OpenedRun,
  text: LessonRun,
  side?: Side,
  log?: (text: string) => void,
): Promise<string[]> {
  const claims: (boolean | Promise<boolean>)[] = [];
  const unseen: string[] = [];
  const onStep = (moment: Moment) => {
    const { number, highlight = [] } = moment;
    for (const target of highlight)
      if (!opened.shows(target)) unseen.push(`step ${number} highlights what is not there: ${JSON.stringify(target)}`);
    if (targetsOf(highlight, 'drawing').length > 1) unseen.push(`step ${number} has more than one drawing`);
    const step = text.steps[number - 1];
    if (step) claims.push(opened.holds(step));
    side?.read(opened, moment);
    log?.(`${number}. ${moment.text.en}\n${opened.state()}`);
  };
  try {
    const story = lessonStory(opened, text, onStep);
    const held = await Promise.all(claims);
    return [
      ...held.flatMap((holds, i) => (holds ? [] : [`the claim of step ${i + 1} does not hold`])),
      ...unseen,
      ...ruleProblems(opened, story),
      ...paceProblems(story),
      ...(await opened.problems()),
    ];
  } catch (error) {
    return [`at step ${claims.length + 1}: ${error instanceof Error ? error.message : error}`];
  } finally {
    opened.dispose();
  }
}

/** A run must tell the same story without the extensions that neither its text nor that of the main run names. */
async function extensionProblems(scenario: Scenario, text: LessonRun, main: LessonRun): Promise<string[]> {
  const failureWithout = async (off: Extension[]) =>
    firstFailure(await openRun(withoutExtensions(scenario, off)), text);
  const unnamed = unnamedExtensions(scenario, [main, text]);
  const failure = unnamed.length > 0 && (await failureWithout(unnamed));
  if (!failure) return [];
  const problem = (names: string, why: string) =>
    `it depends on ${names}, which the text does not name in both languages: without it, ${why}`;
  const problems: string[] = [];
  for (const extension of unnamed) {
    const why = await failureWithout([extension]);
    if (why) problems.push(problem(extension, why));
  }
  return problems.length > 0 ? problems : [problem(unnamed.join(' or '), failure)];
}

/** The first step that is not reached or whose claim does not hold. */
async function firstFailure(opened: OpenedRun, text: LessonRun): Promise<string | undefined> {
  const claims: (boolean | Promise<boolean>)[] = [];
  try {
    lessonStory(opened, text, ({ number }) => claims.push(...text.steps.slice(number - 1, number).map(opened.holds)));
    const failed = (await Promise.all(claims)).indexOf(false);
    return failed < 0 ? undefined : `the claim of step ${failed + 1} does not hold`;
  } catch {
    return `step ${claims.length + 1} is not reached`;
  } finally {
    opened.dispose();
  }
}

const ruleProblems = (opened: OpenedRun, { moments }: Story): string[] =>
  moments.flatMap((moment, i) =>
    !moment.rule || opened.hasApplied(moment, moments[i - 1])
      ? []
      : `step ${i + 1} names the rule ${moment.rule.id}, which has not applied since the step before`,
  );

function paceProblems({ stops }: Story): string[] {
  return stops.flatMap((stop, i) => {
    const before = stops[i - 1];
    if (before && hasReached(before, stop)) return [`step ${i + 1} is at the same moment as step ${i}`];
    return stop.at - (before?.at ?? 0) > MAX_SPAN ? [`step ${i + 1} takes more than 5 s to reach`] : [];
  });
}

function textProblems(scenario: Scenario, lesson: Lesson): string[] {
  const problems: string[] = [];
  const require = (holds: unknown, problem: string) => holds || problems.push(problem);
  const translated = (text: Partial<Bilingual> | null | undefined, what: string) =>
    require(text?.en?.trim() && /\p{Script=Han}/u.test(text.zh ?? ''), `${what} needs English and Chinese`);
  const { title, question, variants = [], script = [] } = scenario;
  require(/^[^:]+: .+\?$/.test(title.en) &&
    /^[^：]+：.+？$/.test(title.zh ?? ''), 'the title is not "term: question?"');
  translated(question, 'the question');
  if (lesson.incident) {
    const { sources, omitted, remedy } = lesson.incident;
    require(sources.length > 0 && sources.every(({ url }) => url.startsWith('https://')), 'the incident needs links');
    translated(omitted, 'what the model leaves out');
    translated(remedy, 'the remedy');
  }
  for (const variant of variants) require(variant.title.zh, `variant ${variant.id} needs a Chinese title`);
  const lines = [script, ...variants.map((variant) => variant.script ?? [])].flat();
  require(!lines.some(({ caption }) => caption), 'the scenario has captions: its text belongs in the lesson');
  require(variants.length === 0 || lesson.runs.main?.label, 'main needs a label, because there are variants');
  const seconds = Object.keys(lesson.runs).flatMap((key) => versusOf(lesson, key) ?? []);
  for (const [i, key] of seconds.entries()) {
    require(Object.hasOwn(lesson.runs, key), `versus names ${key}, which is not a run`);
    require(key !== 'main' &&
      seconds.indexOf(key) === i &&
      !versusOf(lesson, key), `versus cannot name ${key}: a run is in one pair at most, and main comes first`);
  }
  for (const [key, { steps, takeaway, sequel }] of Object.entries(lesson.runs)) {
    require(!sequel || (sequel !== key && Object.hasOwn(lesson.runs, sequel)), `${key}: sequel must name another run`);
    require(steps.length >= 3 && steps.length <= 8, `${key}: a run has 3 to 8 steps`);
    translated(takeaway, `${key}: the takeaway`);
    require(CITATION.test(takeaway.en) &&
      CITATION.test(takeaway.zh), `${key}: the takeaway cites no section or figure`);
    for (const [i, step] of steps.entries()) {
      const name = `${key}: step ${i + 1}`;
      const { predict } = step;
      translated(step, name);
      require(plainText(step.en).length <= MAX_ENGLISH, `${name} has more than ${MAX_ENGLISH} characters in English`);
      require(widthOf(plainText(step.zh)) <= MAX_CHINESE, `${name} is wider than ${MAX_CHINESE} Chinese characters`);
      if (!predict) continue;
      translated(predict, `${name}: the prediction`);
      translated(predict.reason, `${name}: the reason`);
      require(i > 0, `${name}: a prediction needs a step before it`);
      const correct = predict.options.filter((option) => option.correct).length;
      require(predict.options.length >= 2 &&
        correct === 1, `${name}: a prediction has several options, and one is correct`);
    }
  }
  return problems;
}

/** A Latin letter is half as wide as a Chinese character. */
const widthOf = (text: string): number => text.length - (text.match(/[ -~]/g)?.length ?? 0) / 2;
