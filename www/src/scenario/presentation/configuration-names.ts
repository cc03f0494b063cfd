// What an author calls a configuration, and the key that says which voters each name stands for. Every view and sentence asks here.

import {
  type Configuration,
  configurationIndexes,
  isJoint,
  type StoredConfiguration,
  storedConfigurations,
} from '../../analysis/cluster/configurations.js';
import type { EventView } from '../../analysis/index.js';
import { atHead, type Run, type RunState } from '../../engine/run.js';
import { shorten } from '../../util/shorten.js';
import { displayOf, type NamedConfiguration, type Position } from './display.js';

/** The strings of a run have its names. See `withNames`. */
export interface Naming {
  namedConfigurations(): readonly NamedConfiguration[];
}

/** The same for code that has the run itself. A state from `run.at` has no names. */
export const namingOf = (run: Run): Naming => ({ namedConfigurations: () => displayOf(run).configurations ?? [] });

interface ServerNames {
  serverName(id: number): string;
}

/** A longer name is shortened. */
const MAX_SHOWN_LENGTH = 20;

export const hasSameMembers = (a: Configuration, b: Configuration): boolean =>
  (['voters', 'votersOutgoing', 'learners'] as const).every((role) => `${a[role]}` === `${b[role]}`);

const isAmong = (positions: readonly Position[], stored: Partial<StoredConfiguration> = {}): boolean =>
  positions.some(([index, term]) => index === stored.index && term === stored.term);

/**
 * The name of a configuration entry, or of the initial configuration. Its index, its term and its members must all match, because
 * another branch may have another entry in its place. `before` is the configuration before it in the log. With that, the end of a joint
 * change has its name under whichever leader appends it.
 */
export function configurationName(entry: StoredConfiguration, t: Naming, before?: Configuration): string | undefined {
  const all = t.namedConfigurations();
  const follows = ({ ends = [] }: NamedConfiguration) => before && isJoint(before) && isAmong(ends, before);
  const found = all.find((one) => hasSameMembers(one, entry) && (isAmong(one.at, entry) || follows(one)));
  return found && shownName(found, all);
}

/** The name of the configuration in a snapshot. A snapshot does not say which entry that came from, so only one name may fit. */
export function snapshotConfigurationName(held: StoredConfiguration, t: Naming): string | undefined {
  const all = t.namedConfigurations();
  const isCovered = ([index, term]: Position) => index <= held.index && term <= held.term;
  const [found, other] = all.filter(
    (one) => hasSameMembers(one, held) && [...one.at, ...(one.ends ?? [])].some(isCovered),
  );
  return found && !other ? shownName(found, all) : undefined;
}

/** The name of the configuration that a server uses, or of `configuration` if that is an earlier one in its log. */
export function serverConfigurationName(
  run: RunState,
  server: number,
  t: Naming,
  configuration?: Configuration,
): string | undefined {
  if (t.namedConfigurations().length === 0) return undefined;
  const wanted = configuration ?? run.inspect(server).configuration;
  return nameInLog(run, server, t, (stored) => hasSameMembers(stored, wanted));
}

/** The name of the configuration that a server's log has at `index`, or last before it. */
export const configurationNameAt = (run: RunState, server: number, index: number, t: Naming): string | undefined =>
  t.namedConfigurations().length === 0 ? undefined : nameInLog(run, server, t, (stored) => stored.index <= index);

function nameInLog(
  run: RunState,
  server: number,
  t: Naming,
  isMeant: (stored: StoredConfiguration) => boolean,
): string | undefined {
  const log = storedConfigurations(run, server, configurationIndexes(run));
  const at = log.findLastIndex(isMeant);
  const stored = log[at];
  if (!stored) return undefined;
  return at === 0 ? snapshotConfigurationName(stored, t) : configurationName(stored, t, log[at - 1]);
}

/** Two long names that differ only in the middle get a number. */
function shownName(one: NamedConfiguration, all: readonly NamedConfiguration[]): string {
  const short = shorten(one.name, MAX_SHOWN_LENGTH);
  const alike = all.filter(({ name }) => shorten(name, MAX_SHOWN_LENGTH) === short);
  return alike.length > 1 ? `${short} (${alike.indexOf(one) + 1})` : short;
}

const setOf = (ids: readonly number[], t: ServerNames): string => `{${ids.map((id) => t.serverName(id)).join(', ')}}`;

/** Such as `{a, b, c}`, or `{a, b, c} → {c, d, e}` for a joint configuration. */
export const voterSets = (configuration: Configuration, write: (ids: readonly number[]) => string): string =>
  [...(isJoint(configuration) ? [configuration.votersOutgoing] : []), configuration.voters].map(write).join(' → ');

export interface KeyItem {
  name: string;
  /** Its voters. It has the learners too if only they tell it from another named configuration. */
  members: string;
}

type KeyStrings = Naming &
  ServerNames & { logs: { namedVoters: string; withLearners(voters: string, learners: string): string } };

/** The names that a script gives only after its figure's end. The run keeps them, because the Sandbox plays the whole script. */
const afterEnd = new WeakSet<NamedConfiguration>();

/** Leaves the names that a run's script gives after this step out of the key. `null` lists them all. */
export function endKeyAt(run: Run, lastStep: number | null): void {
  const all = displayOf(run).configurations ?? [];
  for (const one of all) afterEnd.delete(one);
  if (lastStep === null || all.length === 0) return;
  const head = atHead(run);
  const changes = head.lastEvents({ kinds: ['configurationChanged', 'forced'], limit: head.frame().header.events });
  const termAt = ({ step, server }: EventView) => run.at(step).frame().servers[Number(server) - 1]?.term ?? 0;
  for (const one of all) {
    const positions = [...one.at, ...(one.ends ?? [])];
    // An entry of an earlier term may have had the same index.
    const first = changes.findLast((event) =>
      positions.some(([index, term]) => index > 0 && index === Object(event.data).index && term <= termAt(event)),
    );
    if (first && first.step > lastStep) afterEnd.add(one);
  }
}

/** What the key says about each name, in the order of the story. It is the same at every step, so its height never changes. */
export function configurationKey(t: KeyStrings): KeyItem[] {
  const all = t.namedConfigurations();
  const votersOf = (one: Configuration) => voterSets(one, (ids) => setOf(ids, t));
  const listed = all.filter((one) => !afterEnd.has(one));
  return listed.map((one) => {
    const voters = votersOf(one);
    const needsLearners =
      one.learners.length > 0 && listed.some((other) => votersOf(other) === voters && !hasSameMembers(other, one));
    const members = needsLearners ? t.logs.withLearners(voters, setOf(one.learners, t)) : voters;
    return { name: shownName(one, all), members };
  });
}

/** The key as a heading and one text for each name. It is empty if no name needs explaining. */
export function keyTexts(t: KeyStrings): string[] {
  // A name such as `{a,b,c}` already lists its voters.
  const items = configurationKey(t)
    .filter(({ name, members }) => name.replaceAll(' ', '') !== members.replaceAll(' ', ''))
    .map(({ name, members }) => `${name} = ${members}`);
  return items.length > 0 ? [t.logs.namedVoters, ...items] : [];
}
