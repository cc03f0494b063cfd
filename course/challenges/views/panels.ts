// The panels of a challenge that follow the run as it moves.

import { html, nothing, render } from 'lit';
import { mainViolation, PAPER_PROPERTIES } from '../../../www/src/analysis/cluster/invariants.js';
import { isSpareIn } from '../../../www/src/analysis/cluster/spares.js';
import type { EventView } from '../../../www/src/analysis/index.js';
import type { BaselineRun } from '../../../www/src/engine/baseline-run.js';
import { FAULT_EVENTS } from '../../../www/src/engine/catalog/names.js';
import { can, type Run } from '../../../www/src/engine/run.js';
import { storyTrack } from '../../../www/src/figure/story-track.js';
import type { ContrastWords } from '../../../www/src/i18n/en/contrast.js';
import { languageIn, type Strings } from '../../../www/src/i18n/index.js';
import { violationBadge } from '../../../www/src/i18n/violation-cause.js';
import type { Position } from '../../../www/src/scenario/presentation/story.js';
import { icon } from '../../../www/src/ui/icons.js';
import type { PanelContext, RunPanel } from '../../../www/src/ui/panel.js';
import { dispatch } from '../../../www/src/ui/view.js';
import { voteRefusalNote } from '../../../www/src/ui/vote-refusal.js';
import type { ChallengeSession } from './session.js';
import { WORDS } from './strings.js';

const MAX_EVENTS = 40;
/** What tells a learner why a move had its effect, or none. */
const NOTABLE: EventView['kind'][] = [
  ...(['becomeFollower', 'becomePreCandidate', 'becomeCandidate', 'becomeLeader'] as const),
  ...(['voteGranted', 'voteDenied', 'entriesAppended', 'entriesTruncated', 'appendRejected'] as const),
  ...(['commitAdvanced', 'commitBlocked', 'readWaiting', 'logCompacted', 'snapshotInstalled'] as const),
  ...(['configurationChanged', 'transferStarted', 'transferAborted', 'forgotten'] as const),
  ...FAULT_EVENTS,
  ...(['called', 'resent', 'redirected', 'returned', 'refused', 'violated'] as const),
];

/** Which rules are off, and which property the checker has found violated. */
export function status({ store, t, root }: PanelContext<Strings>, session: () => ChallengeSession): RunPanel {
  const words = WORDS[languageIn(t.tag)];
  return {
    update(run) {
      const { challenge, isSecret } = session();
      const { rules, rulesOff, violations } = store.summary;
      const badge = ({ name, on }: (typeof rules)[number]) => {
        const text =
          isSecret && name === challenge.without ? words.secretRule : t.figure.withRule(on, t.ruleName(name));
        return html`<span class=${on ? 'rule-on' : 'modified'} title=${text}>${text}</span>`;
      };
      const shown = rules.filter(({ name }) => name === challenge.without || rulesOff.some((off) => off.name === name));
      const violation = mainViolation(violations, undefined);
      render(
        html`${shown.map(badge)}${violation ? html`<span class="violated">${violationBadge(violation, run, t)}</span>` : nothing}`,
        root,
      );
    },
  };
}

/** Plays the moves again, and looks back along them. */
export function timeline({ store, t, root }: PanelContext<Strings>): RunPanel {
  return {
    update(run) {
      const { playing } = store.state;
      const { story } = store;
      const { header } = run.frame();
      const label = playing ? t.pause : WORDS[languageIn(t.tag)].watchAgain;
      render(
        html`<div class="figure-controls" role="group" aria-label=${t.transportLabel}>
          <button type="button" class="icon-button" data-do="play" title=${label} aria-label=${label} ?disabled=${!story?.stops.length}
            @click=${() => dispatch(root, 'togglePlay', undefined)}>${icon(playing ? 'pause' : 'play')}</button>
          ${storyTrack({ t, root, story, header, markers: store.summary.markers })}
          <span class="clock">${t.ms(header.timeMs)}</span>
        </div>`,
        root,
      );
    },
  };
}

/** The notable events from the start up to the step that is shown, latest first. */
export async function happened(
  { store, t, root }: PanelContext<Strings>,
  session: () => ChallengeSession,
): Promise<RunPanel> {
  const words = WORDS[languageIn(t.tag)];
  const design = can(store.run, 'baseline') ? await t.contrast() : null;
  return {
    update(run) {
      const { start } = session().attempt;
      const rows = (design ? baselineRows(run as BaselineRun, design) : raftRows(run, t))
        .filter(({ step }) => step > start.step)
        .map(
          ({ timeMs, level, text }) => html`<li class=${level}><span class="when">${t.ms(timeMs)}</span> ${text}</li>`,
        );
      render(
        rows.length > 0
          ? html`<ol class="rows" reversed>${rows}</ol>`
          : html`<span class="quiet">${words.noEvents}</span>`,
        root,
      );
    },
  };
}

type Row = Position & { level: string; text: string };

function raftRows(run: Run, t: Strings): Row[] {
  const frame = run.frame();
  const main = frame.header.violations > 0 ? mainViolation(run.violations(), undefined) : undefined;
  // A leader always waits for a majority before it commits, and one fault violates many of the checker's invariants.
  const isRoutine = ({ id, kind, data }: EventView) =>
    kind === 'violated'
      ? id !== main?.event && !PAPER_PROPERTIES.includes(data.invariant ?? '')
      : kind === 'commitBlocked' && data.reason.type === 'noQuorum';
  return run
    .lastEvents({ kinds: NOTABLE, limit: MAX_EVENTS })
    .filter((event) => !isRoutine(event) && (event.server === null || !isSpareIn(frame, event.server)))
    .map((event) => {
      const text = voteRefusalNote(run, event, t) ?? t.happened(event);
      const who = event.server === null ? '' : t.serverName(event.server);
      return { ...event, text: text.includes(who) || event.kind === 'violated' ? text : `${who}: ${text}` };
    });
}

function baselineRows(run: BaselineRun, words: ContrastWords): Row[] {
  const { events } = run.frame().header;
  return run
    .facts()
    .filter(({ id }) => id < events)
    .slice(-MAX_EVENTS)
    .reverse()
    .map((event) => ({ ...event, level: '', text: words.event(event) }));
}
