import MarkdownIt from 'markdown-it';
import { RaftPlayground } from 'raft-playground';
import 'raft-playground/contrast';
import { attach } from 'raft-playground/devtools';
import { Cluster, isRaftError, RaftError } from 'raft-playground/engine';
import markdownItRaft from 'raft-playground/markdown-it';
import { isRaftError as isNodeError, RaftNode } from 'raft-playground/node';
import 'raft-playground/react';
import remarkRaft from 'raft-playground/remark';
import { Workshop } from 'raft-playground/workshop';
import { unified } from 'unified';

const element: RaftPlayground = document.createElement('raft-playground');
export const asAnyElement: HTMLElement = element;
element.addEventListener('leaderchange', ({ detail }) => detail.term.toFixed());
element.addEventListener('error', ({ detail }) => detail.code.length);
element.addEventListener('click', ({ clientX }) => clientX.toFixed());
// @ts-expect-error: this event has no term.
element.addEventListener('step', ({ detail }) => detail.term);
document.querySelector('raft-contrast')?.addEventListener('error', ({ detail }) => detail.message.length);

export class LoggedFigure extends RaftPlayground {
  override highlight(targets: string | null): void {
    console.log(targets);
    super.highlight(targets);
  }

  /** A subclass may use the name of an attribute. */
  start(): void {
    this.play();
  }
}

const cluster = await Cluster.create({ servers: 3, seed: 1 });
export const held: boolean = cluster.runUntil({ type: 'leader' }).held;
// @ts-expect-error: there is no such condition.
cluster.runUntil({ type: 'king' });
export const leader: number = cluster.waitFor(() => cluster.leader());
cluster.waitFor(cluster.submit({ remove: 3 }), { withinMs: 500 });
// @ts-expect-error: an outcome does not identify an entry.
cluster.waitFor(cluster.propose(leader, 'x=1'));
attach(cluster);
attach(element);

export const codeOf = (error: unknown) => (error instanceof RaftError ? error.code : undefined);
export const reasonOf = (error: unknown) => isRaftError(error, 'refused') && error.details.reason?.type;
export const leaderOf = (error: unknown) => isNodeError(error, 'notLeader') && error.details.leader?.toFixed();
// @ts-expect-error: the code is misspelt.
isRaftError(null, 'timeout');
// @ts-expect-error: only the engine has this code.
isNodeError(null, 'timedOut');
// @ts-expect-error: there is no such level.
await new Workshop().check('', { level: 'eventually' });
// @ts-expect-error: a node needs an id.
await RaftNode.create({});

new MarkdownIt().use(markdownItRaft);
unified().use(remarkRaft);

export const figure = <raft-playground scenario="figure-8" seed={3} autoplay onstep={({ detail }) => detail.timeMs} />;
export const contrast = <raft-contrast scenario="write-all" className="wide" />;
// @ts-expect-error: there is no such attribute.
export const misspelled = <raft-playground senario="figure-8" />;
