// Writes the captions of a post: how things start, what the user does and what follows from it, and how things end.

import type { Cluster } from '../../engine.js';
import { tellActions } from './actions.js';
import type { Caption } from './annotations.js';
import { CaptionDraft, type PostStrings, type Span } from './draft.js';
import { tellElections } from './elections.js';
import { tellCatchUps, tellOverwrites, tellResends, tellSnapshots } from './logs.js';
import { tellMembership } from './membership.js';
import { requestSeries } from './request-series.js';
import { tellRequests } from './requests.js';
import { tellEnding, tellOpening } from './standing.js';
import { tellViolations } from './violations.js';

/** Further moves get no captions. A series of like requests counts as one. */
const MAX_MOVES = 24;

/** `isContinued`: a script's own captions tell the run up to the span's start. Moves the run. */
export function writeCaptions(
  run: Cluster,
  t: PostStrings,
  span: Span,
  { isContinued }: { isContinued: boolean },
): { captions: Caption[]; isCutShort: boolean } {
  const whole = new CaptionDraft(run, t, span);
  const repeats = new Set(requestSeries(whole).flatMap((series) => series.slice(1).map(({ move }) => move)));
  const end = span.moves.filter((move) => !repeats.has(move))[MAX_MOVES]?.step;
  const moves = span.moves.filter(({ step }) => end === undefined || step < end);
  const draft = end === undefined ? whole : new CaptionDraft(run, t, { ...span, end, moves });

  if (!isContinued) tellOpening(draft);
  tellActions(draft);
  tellElections(draft);
  tellSnapshots(draft);
  tellMembership(draft);
  tellResends(draft);
  tellRequests(draft, tellOverwrites(draft));
  tellCatchUps(draft);
  tellViolations(draft, isContinued ? span.start : 0);
  if (end === undefined) tellEnding(draft);
  else {
    draft.seekTo(end);
    draft.add('state', draft.words.captionsEnd);
  }
  return { captions: draft.captions(), isCutShort: end !== undefined };
}
