import type { Action } from '../../analysis/index.js';
import { MAX_HASH } from '../../engine/formats/link.js';
import type { Run } from '../../engine/run.js';
import type { Cluster } from '../../engine.js';
import { displayOf, withDisplayLink } from '../../scenario/presentation/display.js';
import { escapeMarkup } from '../../util/escape.js';
import { linkOf, shownBranch } from './shown-branch.js';

/** HTML that embeds the Sandbox. `src` is a link (`#v1:…`) or the URL of a file, and is escaped. */
export function embedHtml(src: string, home: URL | null): string {
  const script = scriptUrl(home);
  return `<script data-cfasync="false" type="module" src="${escapeMarkup(script)}"></script>\n<raft-playground src="${escapeMarkup(src)}" controls></raft-playground>`;
}

/** The `src` of an element that shows the current branch, and no other. */
export async function embeddedLink(cluster: Cluster): Promise<string> {
  return withDisplayLink(await linkOf(cluster, shownBranch(cluster)), displayOf(cluster));
}

/**
 * The URL of the element's script. It is not taken from `import.meta.url`, because in someone else's bundle that is a
 * path inside their build.
 */
function scriptUrl(home: URL | null): string {
  if (home) return new URL('raft-playground.js', home).href;
  const own = [...document.scripts].find(({ src }) => /^https?:.*\/raft-playground\.js($|\?)/.test(src));
  return own?.src ?? 'raft-playground.js';
}

const LOG_ACTIONS: Action['type'][] = [
  'propose',
  'clientWrite',
  'clientAppend',
  'clientCas',
  'clientDelete',
  'snapshot',
  'changeMembership',
];

/** Whether a post of the run up to its current step starts as rows. They show logs better, and the ring single cut links. */
export function suitsRows(run: Run): boolean {
  const { step } = run.frame().header;
  const types = new Set(
    run.markers({ commits: false }).flatMap((one) => (one.event === 'acted' && one.step <= step ? one.data.type : [])),
  );
  return LOG_ACTIONS.some((type) => types.has(type)) && !types.has('cut') && !types.has('flap');
}

/** The Embed page with the current branch, up to the current moment. */
export async function postUrl(cluster: Cluster, home: URL, runId?: string): Promise<string> {
  const asRows = suitsRows(cluster);
  const link = await linkOf(cluster, shownBranch(cluster, cluster.frame().header));
  return embedPageUrl(withDisplayLink(link, displayOf(cluster)), home, runId, asRows);
}

/** The Embed page of the site at `home`, which captions the run of a link (`#v1:…`), or says that it is too long. */
export function embedPageUrl(link: string, home: URL, runId?: string, asRows = false): string {
  const options = `${asRows ? '&show=rows+caption' : ''}${runId ? `&run=${runId}` : ''}`;
  const hash = link.length > MAX_HASH ? '#captions=auto' : `${link}&captions=auto${options}`;
  return new URL(`embed-builder.html${hash}`, home).href;
}
