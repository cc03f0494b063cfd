// A row's label: the server's name, its role and its term.

import { serverNames } from '../../../i18n/named.js';
import { aliasOf } from '../../../scenario/presentation/aliases.js';
import { hides } from '../../../scenario/presentation/hide.js';
import { fittedNames } from '../../../ui/graphics/names.js';
import type { Content } from '../facts/content.js';
import { leadsOrCampaigns, type RowsScene, type ServerFacts } from '../facts/facts.js';
import type { Sample } from '../facts/survey.js';
import { most } from '../lists.js';
import { wordsOf } from '../strings.js';
import { byWidth, FONT, type View } from './view.js';

export interface Labels {
  /** For the servers from 1 on: the name inside the shape. */
  initials: string[];
  /** For the servers from 1 on: the name beside the shape, which may be empty. */
  names: string[];
  /** The width of the longest name, with the gap after it. */
  namePx: number;
  /** The width of a label of two lines that stands beside the log, with the gap after it. */
  besidePx: number;
  hasTerms: boolean;
}

const MAX_INITIALS_PX = 25.5;
const MAX_NAME_PX = { narrow: 72, wide: 110 };
const NAME_GAP_PX = 6;
const LOG_GAP_PX = 8;
/** Before and after the term, in a label of one line. */
export const TERM_GAP_PX = 7;

export function labelsOf({ run, highlight }: RowsScene, samples: Sample[], content: Content, view: View): Labels {
  const { t, measure } = view;
  const boldPx = (text: string, font = FONT.normal) => measure(text, font, true);
  const whole = serverNames(run.frame().header.servers, t);
  const initials = fittedNames(whole, FONT.small, MAX_INITIALS_PX, boldPx, (text) => text);
  const needsNames = content.ids.some((id) => initials[id - 1] !== whole[id - 1]);
  const names = needsNames
    ? fittedNames(whole, FONT.normal, byWidth(view, MAX_NAME_PX), boldPx)
    : whole.map((_, i) => aliasOf(run, i + 1) ?? '');
  const shownNames = content.ids.flatMap((id) => names[id - 1] || []);
  const namePx = Math.ceil(most(shownNames.map((name) => boldPx(name) + NAME_GAP_PX)));

  const servers = samples.flatMap((sample) => sample.servers);
  const roleWidths = servers.map((server) => rolePx(server, view));
  if (content.isOpenEnded) roleWidths.push(boldPx(t.cluster.oldLeader));
  const latestTermPx = termPx(most(servers.map(({ term }) => term)), view);
  const hasTerms = !hides(highlight, 'terms');
  // Without a term, the role takes the second line.
  const linesPx = hasTerms ? [namePx + most(roleWidths), latestTermPx] : [namePx - NAME_GAP_PX, most(roleWidths)];
  return { initials, names, namePx, besidePx: Math.ceil(most(linesPx)) + LOG_GAP_PX, hasTerms };
}

/** The width of a server's label on one line, with the gap after it. */
export const oneLineLabelPx = (server: ServerFacts, { namePx }: Labels, view: View): number =>
  namePx + rolePx(server, view) + termPx(server.term, view) + 2 * TERM_GAP_PX;

export const termPx = (term: number, { measure, t }: View): number => measure(wordsOf(t).term(term), FONT.small);

const rolePx = (server: ServerFacts, { measure }: View): number =>
  measure(server.description.role, FONT.normal, leadsOrCampaigns(server));
