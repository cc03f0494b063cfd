import type { Source } from '../src/store/sources/source.js';
import { findTab, layoutOf, TABS, type Tab, type TabSet } from '../src/store/tabs.js';

/** What the part of an address after `#` names. */
export interface Address {
  /** A link (`v1:…`) or a query (`scenario=figure-8&rule=off`, `servers=5`). Empty for the default cluster. */
  run: string;
  /** `null`: the address does not say. */
  tab: Tab | null;
}

/** The anchors of the landing page. public/first-paint.js has the same list. */
export const SECTIONS = ['course', 'embed', 'debug', 'host', 'lessons'];

export const namesLanding = (hash: string): boolean => hash === '' || SECTIONS.includes(hash);

export const DEFAULT_RUN = 'servers=5&preset=paper';
/** Stands for this tab's last run in the site's own links. The page replaces it with the address of that run. */
export const RESUME = 'resume';
/** The parts of a query, which are also attributes of the element. */
export const RUN_ATTRIBUTES = [
  'scenario',
  'variant',
  'rule',
  'start',
  'end',
  'servers',
  'spares',
  'seed',
  'preset',
  'src',
] as const;

const NAMES_A_RUN = /^(v\d+:|scenario=|servers=)/;

/** Reads `sandbox`, `sandbox/algorithm`, `lab`, `lab/metrics`, a run, or a run followed by `&` and one of those. `null`: it names nothing. */
export function parseAddress(hash: string): Address | null {
  const [, run = hash, layout, name] = /^(?:(.*)&)?(sandbox|lab)(?:\/(\w+))?$/.exec(hash) ?? [];
  const tab = layout ? (name ? findTab(name) : TABS[layout as TabSet][0]) : null;
  const named = layout && run === hash ? '' : run;
  return tab === undefined || (named !== '' && !NAMES_A_RUN.test(named)) ? null : { run: named, tab };
}

/** The inverse. Only the Lab's tabs are written into an address; those of the Sandbox are a side panel. */
export function formatAddress({ run, tab }: Address): string {
  if (tab && layoutOf(tab) === 'lab')
    return [run, tab === TABS.lab[0] ? 'lab' : `lab/${tab}`].filter(Boolean).join('&');
  return run || 'sandbox';
}

/** The layout that `resume` or `resume&lab` asks for. `null` for any other hash. */
export function resumedLayout(hash: string): string | null {
  const match = /^resume(?:&((?:sandbox|lab)(?:\/\w+)?))?$/.exec(hash);
  return match && (match[1] ?? 'sandbox');
}

/** Splits the id off a link that the Embed page has given one. */
export function withoutRunId(hash: string): { hash: string; id?: string } {
  const [, before, id, after] = /^(v\d+:.*?)&run=([\w-]{1,64})(&.*)?$/.exec(hash) ?? [];
  return id ? { hash: `${before}${after ?? ''}`, id } : { hash };
}

/** The `run` of the address that opens this source. `null` if no address can, as for a file. */
export function runOf(source: Source): string | null {
  if (source.text !== undefined || source.file) return null;
  if (source.src?.startsWith('#')) return source.src.slice(1);
  const parts = RUN_ATTRIBUTES.flatMap((name) => (source[name] === undefined ? [] : [[name, String(source[name])]]));
  const run = String(new URLSearchParams(parts));
  return run === DEFAULT_RUN ? '' : NAMES_A_RUN.test(run) ? run : null;
}
