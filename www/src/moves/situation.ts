// The facts from which the sentences about a move are made: the current step, and the cluster before the move.

import { ROLE, STATUS } from '../engine/frame.js';
import type { Run } from '../engine/run.js';
import type { CoreStrings } from '../i18n/index.js';
import { type Action, type FrameServer, isSpare, type OperationView } from '../model/index.js';
import { languageIn } from '../util/language.js';
import { Changes, type StateBeforeMove, type UserMove } from './changes.js';
import { Connectivity } from './connectivity.js';
import { en, zh } from './words.js';

export interface Narration {
  /** What the user did, and for a request its answer. */
  move: string;
  result: string;
  /** A request has failed, the cluster cannot work, or it has broken a guarantee. */
  isProblem: boolean;
}

export type Names = Pick<CoreStrings, 'tag' | 'serverName' | 'isLabel'> & {
  /** Sentences that replace the usual ones. */
  moveWords?: Partial<typeof en>;
};

export class Situation {
  readonly run: Run;
  readonly move: UserMove;
  /** The moves of a press so far, ending with `move`, and their actions. */
  readonly moves: readonly UserMove[];
  readonly actions: readonly Action[];
  /** The cluster before the move. For a button, that is before its first line. */
  readonly before: StateBeforeMove;
  /** The reader has a button that heals the network. */
  readonly offersHeal: boolean;
  readonly offersRestart: boolean;
  readonly words: typeof en;
  readonly network: Connectivity;
  readonly changes: Changes;
  readonly #t: Names;

  constructor(run: Run, move: UserMove, before: StateBeforeMove, t: Names, offersHeal: boolean, offersRestart = true) {
    this.run = run;
    this.move = move;
    this.moves = [...(move.button?.earlier ?? []), move];
    this.actions = this.moves.flatMap(({ actions }) => actions);
    this.before = before;
    this.offersHeal = offersHeal;
    this.offersRestart = offersRestart;
    this.words = { ...{ en, zh }[languageIn(t.tag)], ...t.moveWords };
    this.network = new Connectivity(run);
    this.changes = new Changes(run, before);
    this.#t = t;
  }

  /** Whether this is the step at which a figure gave up waiting for the cluster to settle. */
  get isUnsettled(): boolean {
    return this.run.frame().header.step === this.move.unsettledAt;
  }

  /** Whether the caption should name the followers that are cut off from the leader. */
  get concernsLinks(): boolean {
    return this.moves.some(({ wait }) => wait) || this.actions.some(({ type }) => type === 'cut' || type === 'mend');
  }

  get earlierLeaders(): FrameServer[] {
    return this.before.servers.filter(({ status, role }) => status !== STATUS.crashed && role === ROLE.leader);
  }

  /** Whether this leader was elected after the move. */
  isNew(leader: FrameServer): boolean {
    return !this.earlierLeaders.some(({ id, term }) => id === leader.id && term === leader.term);
  }

  server(id: number): FrameServer {
    return this.run.frame().servers[id - 1] as FrameServer;
  }

  name(server: FrameServer | number): string {
    return this.#t.serverName(typeof server === 'number' ? server : server.id);
  }

  /** Lists servers by name. If there are many, gives only their number. */
  names(servers: readonly (FrameServer | number)[]): string {
    const drawn = this.run.frame().servers.filter((server) => !isSpare(server));
    const names = servers.map((server) => this.name(server));
    return this.words.servers(names, names.length === drawn.length);
  }

  entries(writes: readonly OperationView[]): string {
    const texts = writes.map(({ key, value }) => (this.#t.isLabel(key, value) ? key : `${key} = ${value}`));
    return this.words.writes([...new Set(texts)]);
  }

  join(...sentences: (string | false | undefined)[]): string {
    return [...new Set(sentences)].filter(Boolean).join(this.words.space);
  }
}
