// Samples the steps of a story that decide its layout.

import { checkOf } from '../../../analysis/clients/history-check.js';
import { markersOf } from '../../../analysis/events/marker-feed.js';
import { reveals, targetsOf } from '../../../scenario/presentation/highlight.js';
import { endOf, momentAt, type Story, startOf } from '../../../scenario/presentation/story.js';
import { drawnLog } from '../../shared/logs/kept-entries.js';
import { describeShown } from '../../shared/logs/read.js';
import { highlightOf, labelsInPost } from '../../shared/logs/step-context.js';
import { groupsOf, unique } from '../lists.js';
import { type EntryText, isBlank, RECENT_ENTRIES } from './entries.js';
import { type Facts, type RowsScene, readFacts } from './facts.js';

/** Of each kind of change, at most this many steps between the captions are read. */
const MAX_CHANGES = 24;
/** The changes are looked for among this many of the latest events. */
const MAX_EVENTS = 256;

/** The facts of one step, with the latest entries of each log. */
export interface Sample extends Facts {
  /** The figure pauses at this step, so its notes get room. */
  isStop: boolean;
  entries: EntryText[];
}

const surveys = new WeakMap<Story, { run: unknown; check: unknown; byKey: Map<string, Sample[]> }>();

/** The steps of a story that decide its layout, in order. Empty if the run does not have the story's steps. */
export function surveyOf(scene: RowsScene): Sample[] {
  const { run, story, highlight, t } = scene;
  const { header, servers } = run.frame();
  if (!story || story.branch !== header.branch || endOf(story).step > header.headStep) return [];
  // A detail that no caption has comes from an attribute or a mention. It gets room at every caption.
  const ofCaptions = story.moments.flatMap((moment) => highlightOf(run, moment));
  const hidden = targetsOf(highlight, 'hidden');
  const standing = [...targetsOf(highlight, 'detail').filter(({ name }) => !reveals(ofCaptions, name)), ...hidden];
  const key = JSON.stringify([t.tag, standing, servers.map(({ id }) => t.serverName(id))]);
  const known = surveys.get(story);
  const check = checkOf(run);
  const byKey = known?.run === run && known.check === check ? known.byKey : new Map<string, Sample[]>();
  surveys.set(story, { run, check, byKey });
  if (!byKey.has(key)) {
    const stops = story.stops.map((stop) => ({ step: stop.step, own: highlightOf(run, stop), isStop: true }));
    const { rest } = story;
    if (rest && !stops.some(({ step }) => step === rest.step))
      stops.push({ step: rest.step, own: highlightOf(run, momentAt(story, rest)), isStop: true });
    const others = changesIn(scene, story).map((step) => ({ step, own: [], isStop: story.stops.length === 0 }));
    const samples = [...others, ...stops]
      .sort((a, b) => a.step - b.step)
      .map(({ step, own, isStop }) => sampleOf({ ...scene, highlight: [...own, ...standing] }, isStop, step));
    byKey.set(key, samples);
  }
  return byKey.get(key) ?? [];
}

/** Samples the step `at`, by default the run's current one. */
export function sampleOf(scene: RowsScene, isStop: boolean, at?: number): Sample {
  const facts = readFacts(scene, at);
  const state = at === undefined ? scene.run : scene.run.at(at);
  const given = scene.story?.given;
  const logs = groupsOf(
    facts.servers,
    (one) => `${one.lastDiscardedIndex} ${one.lastIndex} ${one.lastTerm} ${[...one.duplicates]}`,
  );
  const entries = logs.flatMap(([{ id, lastIndex, duplicates }]) => {
    const log = drawnLog(state, id, Math.max(1, lastIndex - RECENT_ENTRIES + 1), RECENT_ENTRIES);
    const described = describeShown(state, log, { ...scene, given });
    return log.entries.map((entry) => {
      const [text = ''] = labelsInPost(entry, described.get(entry.index)?.labels, given);
      return { ...entry, text: isBlank(entry, scene.highlight) ? '' : text, fate: duplicates.get(entry.index) };
    });
  });
  return { ...facts, isStop, entries };
}

/** The story's ends, and the steps at which faults, roles and configurations change, or before entries are removed. */
function changesIn({ run }: RowsScene, story: Story): number[] {
  const [first, last] = [startOf(story).step, endOf(story).step];
  const events = run.at(last).lastEvents({ kinds: ['entriesTruncated', 'configurationChanged'], limit: MAX_EVENTS });
  const changes = [...markersOf(run), ...events]
    .map(({ kind, step }) => ({ kind, step: kind === 'entriesTruncated' ? step - 1 : step }))
    .filter(({ kind, step }) => kind !== 'commit' && first <= step && step <= last);
  const steps = groupsOf(changes, ({ kind }) => kind).flatMap((group) =>
    unique(group.map(({ step }) => step)).filter((_, i, all) => i % Math.ceil(all.length / MAX_CHANGES) === 0),
  );
  return unique([first, ...steps, last]);
}
