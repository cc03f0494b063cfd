// What a page asks of the engine before anybody touches it: a free cluster plays, is drawn, inspected and kept.
//
// `node first-minute.mjs <glue.js> <marked.wasm>` does that with a module that `xtask mark` made, and prints the numbers of
// the functions that were entered, a line each.

import { readFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';

/** Enough runs for what seldom happens by itself: split votes, several candidates, late messages. */
const SEEDS = 40;
const SIZES = [3, 5, 7];
const PLAYED_MS = 3_000;
const FRAME_MS = 5;
/** Somebody may also leave the page open for an hour. */
const LEFT_ALONE_MS = 150_000;

const [, , glue, wasm] = process.argv;
const entered = new Set();
/** The exports of the module. */
let engine;
const profile = { entered: (number) => entered.add(number) };

const { Instance } = WebAssembly;
WebAssembly.Instance = class extends Instance {
  constructor(module, imports) {
    super(module, { ...imports, profile });
    engine = this.exports;
  }
};

const { createGlue } = await import(pathToFileURL(glue));
const { Simulation } = createGlue(await WebAssembly.compile(await readFile(wasm)));

Simulation.vocabularies();
const EVENTS = Simulation.frameLayout().header.indexOf('events');
// Without a seed the engine draws one; to play it would give another result each time.
Simulation.create({ servers: 5 }).free();
for (let seed = 0; seed < SEEDS; seed++) play(SIZES[seed % SIZES.length], seed, PLAYED_MS, FRAME_MS);
play(5, SEEDS, LEFT_ALONE_MS, 100 * FRAME_MS);
churn(engine);
console.log([...entered].sort((a, b) => a - b).join('\n'));

/**
 * Takes memory, changes it and gives it back, in any order and size: which of its ways the allocator goes depends on what was there
 * before, and so on all that a page has done.
 */
function churn({ __wbindgen_malloc: take, __wbindgen_realloc: resize, __wbindgen_free: giveBack }) {
  let drawn = 1;
  const draw = (below) => {
    drawn = (drawn * 48_271) % 2_147_483_647;
    return drawn % below;
  };
  const size = () => 1 + draw(2 ** (1 + draw(17)));
  const held = [];
  for (let i = 0; i < 50_000; i++) {
    const align = 2 ** draw(4);
    const deed = held.length > 0 ? draw(5) : 0;
    if (deed < 2) {
      const many = size();
      held.push([take(many, align), many, align]);
      continue;
    }
    const [[place, many, aligned]] = held.splice(draw(held.length), 1);
    if (deed === 4) giveBack(place, many, aligned);
    else {
      const other = size();
      held.push([resize(place, many, other, aligned), other, aligned]);
    }
  }
  for (const block of held) giveBack(...block);
}

function play(servers, seed, untilMs, frameMs) {
  const simulation = Simulation.create({ servers, seed });
  let seen = 0;
  for (let frame = 0; frame * frameMs <= untilMs; frame++) {
    simulation.advanceTo(frame * frameMs, 10_000);
    const events = simulation.frame()[EVENTS];
    // The ring looks for messages that were lost, the timeline for what is to be marked.
    simulation.events(seen, events - seen);
    simulation.markers(seen, false, 1_000);
    simulation.commitTimes(2 ** (frame % 10));
    simulation.lastDecision();
    if (frame % 20 === 0) look(simulation, events);
    seen = events;
  }
  simulation.step();
  simulation.free();
}

/** What the panels show at first, and what is kept for a reload. */
function look(simulation, events) {
  for (const panel of ['violations', 'expectations', 'writtenScenario', 'rules', 'branches']) {
    simulation[panel]();
  }
  simulation.linesCarriedOut();
  simulation.markers(0, false, 1_000);
  simulation.events(Math.max(0, events - 100), 100);
  simulation.inspect(1);
  simulation.log(1, 1, 100);
  simulation.log(1, 2, 1);
  simulation.save();
}
