// The versions of a key, and the read and write sets of R + W > N.

import { html, nothing } from 'lit';
import type { OperationView, QuorumsView } from '../../analysis/index.js';
import { can, type Run } from '../../engine/run.js';
import type { DrawingKind, Pointer } from './drawing.js';
import styles from './overlap.css?inline';
import { serverDot, type Tone, verdict } from './parts.js';

type Request = QuorumsView['requests'][number] & Omit<OperationView, 'id'>;
type Copy = Request['read'][number];

/** The replies that one round of a request has counted. */
export interface ReplySet {
  client: string;
  kind: 'read' | 'write' | 'writeBack';
  copies: Copy[];
}

export type Conclusion =
  | { type: 'waiting' }
  | { type: 'stored' | 'read' | 'fresh' | 'stale'; copy: Copy }
  /** Neither of two writes has seen the other. `copy` is the one that wins. */
  | { type: 'tie' | 'conflict'; copy: Copy };

export interface OverlapFacts {
  key: string;
  n: number;
  r: number;
  w: number;
  /** What each replica has at this step. */
  copies: Copy[];
  sets: ReplySet[];
  /** The servers through which the read has seen the write. */
  shared: number[];
  conclusion: Conclusion;
}

const byVersion = (a: Copy, b: Copy): number => a.version - b.version || a.writer - b.writer;
const newestOf = (copies: Copy[]): Copy | undefined => copies.toSorted(byVersion).at(-1);
const isWrite = ({ kind }: Request): boolean => kind !== 'get';

/** A write reads first, to choose its version. One that changes nothing, like a failed compare-and-set, only reads. */
const writtenBy = (request: Request): Copy | undefined =>
  isWrite(request) && request.matched !== false ? request.written[0] : undefined;

function setsOf(request: Request): ReplySet[] {
  const { client, read, written } = request;
  if (writtenBy(request)) return [{ client, kind: 'write', copies: written }];
  const back: ReplySet[] = written.length > 0 ? [{ client, kind: 'writeBack', copies: written }] : [];
  return [{ client, kind: 'read', copies: read }, ...back];
}

/** The latest request, and the write before it. `word` is a client or a key, and `server` a coordinator. */
export function overlapFacts(run: Run, { server, word }: Pick<Pointer, 'server' | 'word'>): OverlapFacts | null {
  const { design } = run.experiment.cluster;
  if (!can(run, 'baseline') || typeof design !== 'object' || design?.type !== 'quorum') return null;
  const view = run.quorums();
  const { n = view.copies.length, r = 1, w = 1 } = design;
  const requests = view.requests
    .flatMap((replies) => run.history({ since: replies.operation, limit: 1 }).map((one) => ({ ...one, ...replies })))
    .sort((a, b) => a.operation - b.operation);
  const latest = requests.findLast(
    ({ coordinator, client, key }) => coordinator === (server ?? coordinator) && [null, client, key].includes(word),
  );
  if (!latest) return null;
  const { key, operation, calledMs } = latest;
  const earlier = requests.findLast(
    (one) => one.key === key && one.operation < operation && isWrite(one) && (writtenBy(one) || !one.outcome),
  );
  const own = writtenBy(latest);
  const theirs = earlier && writtenBy(earlier);
  const seen = newestOf(latest.read);
  const hasSeen = (copy: Copy | undefined) => Boolean(copy && theirs && byVersion(copy, theirs) >= 0);
  const isRival = Boolean(own && theirs && !hasSeen(seen));

  function conclude(isDone: boolean): Conclusion {
    if (own && theirs && isRival)
      return { type: own.version === theirs.version ? 'tie' : 'conflict', copy: newestOf([own, theirs]) ?? own };
    if (!isDone || !seen) return { type: 'waiting' };
    if (own) return { type: 'stored', copy: own };
    const wasComplete = theirs && earlier?.outcome === 'ok' && (earlier.returnedMs ?? calledMs) <= calledMs;
    return { type: !wasComplete ? 'read' : hasSeen(seen) ? 'fresh' : 'stale', copy: seen };
  }

  const absent = { value: null, version: 0, writer: 0 };
  const isInBoth = (copy: Copy) => hasSeen(copy) && earlier?.written.some((one) => one.server === copy.server);
  return {
    key,
    n,
    r,
    w,
    copies: view.copies.slice(0, n).map((store, i) => new Map(store).get(key) ?? { server: i + 1, ...absent }),
    sets: [...(earlier && (!own || !hasSeen(seen)) ? setsOf(earlier) : []), ...setsOf(latest)],
    shared: own ? [] : latest.read.filter(isInBoth).map((copy) => copy.server),
    conclusion: conclude(latest.outcome === 'ok' || latest.matched === false),
  };
}

const en = {
  kinds: { read: 'reads', write: 'writes', writeBack: 'writes back' },
  unset: 'unset',
  copies: (key: string) => `copies of ${key}`,
  waiting: 'Waiting for more replies',
  stored: (copy: string) => `Write complete: ${copy}`,
  read: (copy: string) => `The read takes ${copy}`,
  fresh: (copy: string) => `The read takes ${copy}`,
  stale: (copy: string) => `No overlap: stale read of ${copy}`,
  tie: (copy: string, writer: string) => `Same version: ${writer} wins with ${copy}`,
  conflict: (copy: string) => `Write conflict: ${copy} wins`,
  shared: (servers: string) => `In both sets: ${servers}`,
};

const zh: typeof en = {
  kinds: { read: '读取', write: '写入', writeBack: '回写' },
  unset: '无',
  copies: (key) => `${key} 的副本`,
  waiting: '等待更多响应',
  stored: (copy) => `写入完成：${copy}`,
  read: (copy) => `读到 ${copy}`,
  fresh: (copy) => `读到 ${copy}`,
  stale: (copy) => `没有交集：读到过期的 ${copy}`,
  tie: (copy, writer) => `版本号相同：${writer} 的 ${copy} 胜出`,
  conflict: (copy) => `写冲突：${copy} 胜出`,
  shared: (servers) => `交集：${servers}`,
};

const TONES: Record<Conclusion['type'], Tone> = {
  waiting: 'plain',
  read: 'plain',
  stored: 'ok',
  fresh: 'ok',
  stale: 'bad',
  tie: 'warn',
  conflict: 'warn',
};

export const drawing: DrawingKind<OverlapFacts> = {
  facts: overlapFacts,
  styles,
  pointer(run, focus) {
    if (!can(run, 'baseline') || focus.kind !== 'server') return null;
    return run.quorums().requests.some(({ coordinator }) => coordinator === focus.id) ? { server: focus.id } : {};
  },

  view({ key, n, r, w, copies, sets, shared, conclusion }, { t, language }) {
    const words = { en, zh }[language];
    const described = ({ version, value }: Copy) => `${value ?? words.unset} (v${version})`;
    const outcome =
      conclusion.type === 'waiting'
        ? words.waiting
        : words[conclusion.type](described(conclusion.copy), t.serverName(conclusion.copy.writer));
    const label = ({ client, kind }: ReplySet) => `${client} ${words.kinds[kind]}`;
    const count = (set: ReplySet) => `${set.copies.length} / ${set.kind === 'read' ? `R = ${r}` : `W = ${w}`}`;
    const column = (server: number) => (shared.includes(server) ? 'shared' : '');
    const band = (set: ReplySet) => {
      const copyOn = (server: number) => set.copies.find((copy) => copy.server === server);
      const cell = ({ server }: Copy) => {
        const copy = copyOn(server);
        const ends = `${copyOn(server - 1) ? '' : 'first'} ${copyOn(server + 1) ? '' : 'last'}`;
        return html`<td class=${column(server)}>${copy ? html`<span class="member ${ends}">v${copy.version}</span>` : nothing}</td>`;
      };
      return html`<tr data-set=${set.kind}><th>${label(set)}</th>${copies.map(cell)}<th>${count(set)}</th></tr>`;
    };
    const head = ({ server, version, value }: Copy) => html`<td class=${column(server)}><div class="stack">
      ${serverDot(t, server)}<span class="copy"><b>v${version}:</b> <span>${value ?? words.unset}</span></span>
    </div></td>`;
    const names = (servers: number[]) => servers.map((id) => t.serverName(id)).join(', ');
    const sign = r + w > n ? '>' : '≤';
    const sentences = [
      `${words.copies(key)}: ${copies.map((copy) => `${t.serverName(copy.server)} ${described(copy)}`).join(', ')}`,
      ...sets.map((set) => `${label(set)}: ${names(set.copies.map(({ server }) => server))} (${count(set)})`),
      ...(shared.length > 0 ? [words.shared(names(shared))] : []),
    ];
    return {
      title: `R + W ${sign} N: ${r} + ${w} ${sign} ${n}`,
      text: [...sentences, outcome].join('; '),
      remark: outcome,
      body: html`
        <table class=${n > 3 ? 'many' : ''}>
          <tr><th class="key">${words.copies(key)}</th>${copies.map(head)}<td></td></tr>
          ${sets.map(band)}
        </table>
        ${verdict(outcome, TONES[conclusion.type])}`,
    };
  },
};
