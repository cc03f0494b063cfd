// The command `go-test`.

import { once } from 'node:events';
import { accessSync, createReadStream, constants as fileModes, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism, constants, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { integer, UsageError } from '../../../bin/input.mjs';
import { statusLine } from '../../../bin/status-line.mjs';
import { build } from './build.mjs';
import { killChildren } from './children.mjs';
import { draw, open } from './draw.mjs';
import { GoTestError } from './errors.mjs';
import { addFacts } from './facts.mjs';
import { fieldsEnv } from './fields.mjs';
import { findLab } from './lab.mjs';
import { inOrder } from './pool.mjs';
import { describe, Report } from './report.mjs';
import { patternFor, runSeed } from './seed.mjs';
import { findGo, withUsableGo } from './toolchain.mjs';
import { drawingEnv } from './trace.mjs';
import { keepVisualization } from './visualization.mjs';

/** @import { Values } from '../../../bin/command.mjs' */
/** @import { Run } from './seed.mjs' */

export const operand = { kind: 'folder', default: '.' };

export const options = {
  run: { value: 'REGEXP', help: "The lab's tests to run, as in go test -run (default: all)" },
  seeds: { value: 'N', help: 'The number of seeds for each of those tests (default: 20)' },
  seed: { value: 'N', help: "Repeat this seed and show the lab's prints; with --seeds, the first seed (default: 1)" },
  fields: { value: 'LIST', help: 'Your names for fields that were not found, as in prevLogIndex=LastLogIndex' },
  out: { value: 'DIR', help: 'The folder for the recorded runs (default: a temporary one)' },
  open: { help: 'Serve the first recorded run to a browser on this computer' },
  port: { value: 'N', help: 'The port of --open (default: 4180, or a free one)' },
  json: { help: 'Print the report as JSON' },
};

export const help = {
  usage: '[DIR] [--run REGEXP] [--seeds N] [--seed N] [--fields LIST] [--out DIR] [--open [--port N]] [--json]',
  description: `Runs the tests of your MIT 6.824 or 6.5840 lab in simulated time with many seeds, and checks Raft's rules.
It needs Go, and changes nothing in DIR (default: this folder).
It exits with 0 on a pass, 1 on a failure and 2 if no test could run.`,
  example: '--run Figure8 --seeds 200',
};

const MAX_SEED = 2 ** 32 - 1;
const DEFAULT_SEEDS = '20';
const SHOWN_BYTES_OF_ENDLESS_OUTPUT = 100_000;

/**
 * Tests a lab, prints the report and sets the exit code.
 *
 * @param {string} operand
 * @param {Values<typeof options>} values
 * @returns {Promise<string>}
 */
export async function run(operand, values) {
  const isRepeat = values.seed !== undefined && values.seeds === undefined;
  const first = integer('seed', values.seed ?? '1', 0, MAX_SEED);
  const count = isRepeat ? 1 : integer('seeds', values.seeds ?? DEFAULT_SEEDS, 1, MAX_SEED - first + 1);
  if (values.port !== undefined && !values.open) throw new UsageError('--port needs --open');
  if (values.port !== undefined) integer('port', values.port, 0, 65535);
  const env = fieldsEnv(values.fields);
  const ownGo = findGo();
  const lab = findLab(operand);
  let out = values.out === undefined ? undefined : writableFolder(values.out);

  const status = statusLine();
  const folder = workFolder(status);
  /** @type {(notice: string) => void} */
  const notify = (notice) => {
    status('');
    console.error(`${notice}\n`);
  };
  const { go, binary, tests, subtests } = await withUsableGo(ownGo, { folder, notify }, async (go) => {
    status('Compiling the lab. The first build takes about a minute...');
    return { go, ...(await build(go, lab, folder, values.run).finally(() => status(''))) };
  });
  /** @type {(test: string, seed: number) => string} */
  const repeat = (test, seed) =>
    `npx raft-playground go-test ${operand === '.' ? '' : `${quote(operand)} `}--run ${quote(patternFor(test, subtests.get(test)))} --seed ${seed}${values.fields ? ` --fields ${quote(values.fields)}` : ''}`;
  const report = new Report({ lab, go, tests, seeds: { first, count }, repeat, port: Number(values.port) });

  const total = tests.length * count;
  /** @type {(index: number) => Promise<Run>} */
  const start = (index) => {
    const test = tests[index % tests.length] ?? '';
    return runSeed({
      binary,
      folder,
      env,
      test,
      subtests: subtests.get(test),
      seed: first + Math.floor(index / tests.length),
    });
  };
  /** @type {{ file: string, rank: number }[]} */
  const recordings = [];
  // Ctrl+C keeps what was found so far.
  const onInterrupt = () => {
    status('');
    console.error(
      `\nInterrupted after ${report.runs} of ${total} runs.${report.runs > 0 ? `\n\n${report.text()}` : ''}`,
    );
  };
  process.prependListener('SIGINT', onInterrupt);
  status(`0 of ${total} runs`);
  for await (const run of inOrder(total, availableParallelism(), start)) {
    if (isRepeat) {
      status('');
      await showOutput(run, values.json ? process.stderr : process.stdout);
    }
    const findings = report.add(run);
    let detailed;
    for (const finding of findings.length === 0 && isRepeat && tests.length === 1 ? [undefined] : findings) {
      detailed ??= await rerunWithEvents(run, { binary, env, subtests: subtests.get(run.test) });
      if (finding) await addFacts(finding, detailed, lab.layout);
      out ??= mkdtempSync(join(tmpdir(), 'raft-runs-'));
      const file = join(out, `${run.test}-seed${run.seed}${finding ? `-${finding.kind}` : ''}.json`);
      if (finding) keepVisualization(finding, detailed, file.replace(/json$/, 'html'));
      if (!(await draw({ run: detailed, finding, file }))) continue;
      if (finding) finding.file = file;
      else console.error(`Recorded run: ${file}`);
      recordings.push({ file, rank: finding?.note ? 1 : 0 });
    }
    rmSync(dirname(run.traceFile), { recursive: true });
    if (report.runs === total) break;
    if (report.loopsAtStart) {
      notify(`Stopped after ${report.runs} of ${total} runs: each ended in an endless loop before any RPC was sent.`);
      killChildren();
      break;
    }
    for (const finding of findings)
      notify(`Found in run ${report.runs} of ${total}:\n${describe({ ...finding, stacks: '' }, 1)}`);
    status(`${report.runs} of ${total} runs, ${report.failedRuns} failed (seed ${run.seed}, ${run.test})`);
  }
  process.off('SIGINT', onInterrupt);
  status('');

  process.exitCode = report.passed ? 0 : 1;
  console.log(values.json ? JSON.stringify(report, null, 2) : report.text());
  if (values.open) {
    const [recording] = recordings.sort((a, b) => a.rank - b.rank);
    const nothing = 'There is no run to open. To draw a run that passes, choose one test with --run, and one --seed.';
    console.error(`\n${recording ? await open(recording.file, { port: values.port }) : nothing}`);
  }
  return '';
}

/**
 * Writing every event is slow, so only a run that will be drawn does it.
 *
 * @type {(run: Run, job: { binary: string, env: NodeJS.ProcessEnv, subtests: string[] | undefined }) => Promise<Run>}
 */
const rerunWithEvents = (run, job) =>
  runSeed({
    ...job,
    test: run.test,
    seed: run.seed,
    folder: dirname(run.traceFile),
    env: { ...job.env, ...drawingEnv(run) },
  });

/** @type {(run: Run, stream: NodeJS.WriteStream) => Promise<void>} */
async function showOutput({ test, seed, outcome, outputFile }, stream) {
  const isEndless = outcome === 'endless-output';
  stream.write(`=== ${test}, seed ${seed}\n`);
  for await (const chunk of createReadStream(outputFile, isEndless ? { end: SHOWN_BYTES_OF_ENDLESS_OUTPUT } : {}))
    if (!stream.write(chunk)) await once(stream, 'drain');
  stream.write(isEndless ? '\nThe rest of the output is omitted.\n\n' : '\n');
}

/**
 * A temporary folder. However the command ends, it kills its children and deletes the folder.
 *
 * @type {(status: (text: string) => void) => string}
 */
function workFolder(status) {
  const folder = mkdtempSync(resolve(tmpdir(), 'raft-go-test-'));
  process.on('exit', () => {
    killChildren();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    status('');
  });
  for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT']))
    process.on(signal, () => process.exit(128 + constants.signals[signal]));
  // As in `go-test --seed 1 | head`.
  process.stdout.on('error', (/** @type {NodeJS.ErrnoException} */ error) => {
    if (error.code !== 'EPIPE') throw error;
    process.exit(128 + constants.signals.SIGPIPE);
  });
  return folder;
}

/** @type {(folder: string) => string} */
function writableFolder(folder) {
  try {
    mkdirSync(folder, { recursive: true });
    accessSync(folder, fileModes.W_OK);
    return folder;
  } catch (error) {
    throw new GoTestError(`--out needs a folder that can be written: ${/** @type {Error} */ (error).message}`);
  }
}

/** @type {(word: string) => string} */
const quote = (word) => (/^[\w./=,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);
