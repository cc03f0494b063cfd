// A figure's markup publishes its link or recording, so that text must have no branch besides the one that the figure plays.

import { RaftError } from '../../engine/error.js';
import { MAX_HASH } from '../../engine/formats/link.js';
import { can } from '../../engine/run.js';
import { Cluster } from '../../engine.js';
import { displayField, displayOf, withDisplay, withFigureLink } from '../../scenario/presentation/display.js';
import { RecordedRun } from '../../scenario/recorded/recorded-run.js';
import { linkOf, shownBranch } from '../../store/sharing/shown-branch.js';
import { isTextFormInPlace, openSource } from '../../store/sources/source.js';

/** A link or a recording with only its current branch. Any other text stays as it is. */
export async function shownText(text: string): Promise<string> {
  using run = await openBranched(text);
  if (!run) return text;
  return isLink(text) ? await shownLink(run) : shownRecording(run);
}

/**
 * Throws if a link or a recording has several branches. It is for a text that a site generator has read, and may have copied to a search
 * index, a description or a feed. If the text is that of a file, `remedy` says where the link goes.
 */
export async function refuseOtherBranches(text: string, remedy?: string): Promise<void> {
  // Whatever plays a damaged file reports it.
  using run = await (remedy === undefined ? openBranched(text) : openBranched(text).catch(() => undefined));
  if (!run) return;
  const link = await shownLink(run);
  const action = remedy ?? `replace its ${isLink(text) ? 'link' : 'recording'} with`;
  throw new RaftError(
    'invalidScenario',
    `this figure plays one of the ${run.branches().length} branches of its run, but the site would publish them all. ` +
      `In your sources, ${action} the line below, which has only the played branch. Then build the site again.\n` +
      (link.length <= MAX_HASH ? link : shownRecording(run)),
  );
}

/** The run of a text, if it has several branches. */
async function openBranched(text: string): Promise<Cluster | undefined> {
  if (isTextFormInPlace(text)) return undefined;
  const run = await openSource({ script: text });
  if (can(run, 'cluster') && run.branches().length > 1) return run;
  // A recorded run holds a recording, in which earlier releases kept all branches.
  const inner = run instanceof RecordedRun ? run.saved() : undefined;
  run.dispose();
  const isBranched = inner !== undefined && JSON.parse(inner).branches?.length > 1;
  return isBranched ? withDisplay(await Cluster.load(inner), displayOf(run)) : undefined;
}

const isLink = (text: string): boolean => text.trim().startsWith('#');

const shownLink = async (run: Cluster): Promise<string> =>
  withFigureLink(await linkOf(run, shownBranch(run)), displayOf(run));

const shownRecording = (run: Cluster): string =>
  JSON.stringify({ ...JSON.parse(run.transcript.text([shownBranch(run)])), ...displayField(displayOf(run)) });
