import { nothing, type SVGTemplateResult, svg } from 'lit';
import { hasBit, isJoint } from '../../../analysis/cluster/configurations.js';
import { appearance, type FrameServer } from '../../../analysis/index.js';
import type { DesignLabels } from '../../../analysis/ring-facts.js';
import { isRestoring, ROLE, STATUS, TIMER } from '../../../engine/frame.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { describeServer, type ServerStanding } from '../../../ui/describe-server.js';
import type { MachineState } from '../../shared/cluster/facts.js';
import { circle, formatCoordinate, shapeOf, signOf, timerOf } from '../../shared/cluster/server-shapes.js';
import { serverPosition } from '../geometry/geometry.js';
import type { LabelContext } from '../labels/drawn-label.js';
import { spokenValues, USUAL_KEYS } from '../states.js';
import { translate } from '../svg.js';
import { tick } from './message-mark.js';

/** What is shown about a server besides its frame. */
export interface ServerNotes extends ServerStanding {
  selected: boolean;
  /** A removed server in the Sandbox says only that, and its role unless it is a follower. */
  isBrief?: boolean;
  /** Its role is not bold. */
  isQuiet?: boolean | undefined;
  highlighted: boolean;
  picked: boolean;
  /** Whether the server is in the quorum of the last election, and in that of the last commit. */
  elected: boolean;
  commits: boolean;
  state: MachineState;
  /** True if it has answered a stale read with the first value of its state. */
  stale: boolean;
  /** The fraction of a snapshot that the leader has sent it. */
  receiving: number | null;
  /** The fraction of its own snapshot that it has written. */
  written: number;
  /** Which votes its label names: any, or only one for another server. */
  showsVote: 'any' | 'others' | null;
  /** Whether a highlight requests its election timeout, and its state machine. */
  showsTimeout: boolean;
  showsState: boolean;
  hidesTimer?: boolean;
  hidesTerm?: boolean;
  hasMenu: boolean;
  /** `null` for Raft. */
  design: ReturnType<DesignLabels['server']> | null;
}

export const BADGES = {
  elected: `M-6 -6h12v12h-12Z${tick(3.3)}`,
  commits: `${circle(6.5)}${tick(3.2)}`,
  star: star(7.5),
};

export function classOf(server: FrameServer, { member, elected, commits }: ServerNotes): string {
  const names = [member, elected && 'elected', commits && 'commits', elected && commits && 'shared'];
  return ['server', appearance(server), ...names.filter(Boolean)].join(' ');
}

/** A server as a button: its role as a shape, its timer as an arc that runs out. */
export function serverMark(
  server: FrameServer,
  notes: ServerNotes,
  { geometry, t, style }: LabelContext,
): SVGTemplateResult {
  const { radius, timer } = geometry;
  const look = appearance(server);
  const { kind = 'heartbeat', left = 0 } = (notes.hidesTimer ? null : timerOf(server)) ?? {};
  const arc = radius + timer + (look === 'leader' ? 1 : 0);
  const turn = 2 * Math.PI * arc;
  const description = describeServer(server, notes, t);
  const name = [
    ...(notes.design ? [t.serverName(server.id), notes.design.role, notes.design.tag] : [t.serverLabel(server, look)]),
    ...t.cluster.serverNotes(notes),
    ...description.notes,
    ...highlightedDetails(server, notes, t),
    ...activityDetails(server, notes, t),
    ...spokenValues(notes.state, notes.showsState ? notes.state.size : USUAL_KEYS, notes.showsState),
  ];
  const whole = spokenValues(notes.state, Infinity, true);
  const described = style.speaksOfServers && !whole.every((text) => name.includes(text)) ? whole.join(', ') : nothing;
  // The explanation of its timer may have the name instead.
  const hasTitle = t.serverName(server.id) !== `S${server.id}` && !(style.hasNotes && !notes.design);
  return svg`<g part="node" role="button" tabindex="-1" data-server=${server.id} data-outline=${description.outline} transform=${translate(serverPosition(geometry, server.id))}
      class="${classOf(server, notes)}${notes.selected ? ' selected' : ''}${notes.picked ? ' picked' : ''}${notes.highlighted ? ' highlighted' : ''}"
      aria-label=${[...new Set(name)].filter(Boolean).join(', ')} aria-description=${described} aria-pressed=${notes.selected} aria-haspopup=${notes.hasMenu ? 'menu' : nothing}>
    ${hasTitle ? svg`<title>${t.serverName(server.id)}</title>` : nothing}
    <circle class="halo" r=${radius + timer + (geometry.lines ? (radius < 24 ? 3 : 4) : 2)}></circle>
    <circle class="timer ${kind}" r=${arc} transform="rotate(-90)"
      stroke-dasharray="${(left * turn).toFixed(1)} ${Math.ceil(turn)}"></circle>
    <path class="shape" d=${shapeOf(look, radius)}></path>
    <path class="sign" d=${signOf(look, radius)}></path>
  </g>`;
}

/** The details that a highlight asks for, except the state machine. */
export function highlightedDetails(server: FrameServer, notes: ServerNotes, t: CoreStrings): string[] {
  const { status, timerKind, timerTotalMs, votedFor } = server;
  const hasTimeout = status === STATUS.up && timerKind === TIMER.election;
  return [
    ...(notes.showsTimeout && hasTimeout ? [`${Math.round(timerTotalMs)} ms`] : []),
    ...(notes.showsVote === 'any' && status !== STATUS.crashed && isCampaigning(server)
      ? voteCountTexts(server, notes, t)
      : []),
    ...(notes.showsVote === 'any' ? [votedFor > 0 ? t.votedFor(votedFor) : t.cluster.noVote] : []),
  ];
}

const isCampaigning = ({ role }: FrameServer): boolean => role === ROLE.preCandidate || role === ROLE.candidate;

/** A candidate's votes. In a joint configuration it has two counts. */
function voteCountTexts({ votesGranted }: FrameServer, { configuration }: ServerNotes, t: CoreStrings): string[] {
  const { voters, votersOutgoing } = configuration;
  const count = (ids: readonly number[]) => [ids.filter((id) => hasBit(votesGranted, id)).length, ids.length] as const;
  const { half } = t.cluster;
  return isJoint(configuration)
    ? [half.old(...count(votersOutgoing)), half.new(...count(voters))]
    : [t.votes(...count(voters))];
}

/** The texts about a server's snapshot progress and votes. */
export function activityDetails(server: FrameServer, notes: ServerNotes, t: CoreStrings): string[] {
  const { id, status, votedFor } = server;
  const { receiving, written, showsVote } = notes;
  if (status === STATUS.crashed) return [];
  const texts: string[] = [];
  if (receiving !== null) texts.push(t.cluster.receivingSnapshot(Math.round(receiving * 100)));
  if (isRestoring(server)) texts.push(t.cluster.restoringSnapshot);
  if (server.takingSnapshot) texts.push(t.cluster.writingSnapshot(Math.round(written * 100)));
  if (isCampaigning(server)) texts.push(...voteCountTexts(server, notes, t));
  else if (showsVote === 'others' && votedFor > 0 && votedFor !== id) texts.push(t.votedFor(votedFor));
  return texts;
}

function star(r: number): string {
  const points = Array.from({ length: 10 }, (_, i) => {
    const angle = (i * Math.PI) / 5 - Math.PI / 2;
    const out = i % 2 === 0 ? r : r * 0.45;
    return `${formatCoordinate(out * Math.cos(angle))} ${formatCoordinate(out * Math.sin(angle))}`;
  });
  return `M${points.join('L')}Z`;
}
