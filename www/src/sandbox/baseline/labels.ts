import type { Action, ContrastServer, Design } from '../../analysis/index.js';
import type { DesignLabels } from '../../analysis/ring-facts.js';
import type { BaselineRun } from '../../engine/baseline-run.js';
import type { ContrastWords } from '../../i18n/en/contrast.js';

/** What the ring shows for a baseline design at its current step. */
export function designLabels(run: BaselineRun, words: ContrastWords): DesignLabels {
  const { servers, messages } = run.view();
  const serverOf = (id: number) => servers[id - 1] as ContrastServer;
  return {
    server(id) {
      const { epoch, status } = serverOf(id);
      const hasEpoch = run.design.type === 'asyncPrimary' && epoch !== null && status !== 'crashed';
      return { role: words.role[roleOf(serverOf(id))], tag: hasEpoch ? words.epoch(epoch) : '' };
    },
    message(id) {
      const message = messages.find((one) => one.id === id);
      return message ? `${message.kind} ${message.about}` : '';
    },
    failover: (id) => failover(serverOf(id), run.design, words),
  };
}

export function roleOf({ status, isPrimary, epoch }: ContrastServer): keyof ContrastWords['role'] {
  if (status !== 'up') return status;
  if (isPrimary) return 'primary';
  return epoch === null ? 'replica' : 'backup';
}

/** With asynchronous replication, the primary can be made to replicate and a backup can be promoted. */
export function failover(
  { id: server, isPrimary }: ContrastServer,
  design: Design,
  words: ContrastWords,
): { label: string; action: Action }[] {
  if (design.type !== 'asyncPrimary') return [];
  return isPrimary
    ? [{ label: words.replicate, action: { type: 'heartbeat', server } }]
    : [{ label: words.promote, action: { type: 'timeout', server } }];
}
