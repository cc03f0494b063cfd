import type { ContrastWords } from '../../i18n/en/contrast.js';
import type { Action, ContrastServer, Design, OperationView } from '../../model/index.js';
import type { MenuContent, MenuItem } from '../../ui/menu.js';
import { type BaselineProps, linksOf } from './props.js';

interface Offer {
  label: string;
  action: Action;
}

/** The faults and failover actions that apply to a server now. */
export function serverActions(
  { id, status, isPrimary }: ContrastServer,
  design: Design,
  words: ContrastWords,
): Offer[] {
  const offer = (label: string, type: 'crash' | 'restart' | 'pause' | 'resume' | 'heartbeat' | 'timeout'): Offer => ({
    label,
    action: { type, server: id } as Action,
  });
  if (status === 'crashed') return [offer(words.restart, 'restart')];
  const crash = offer(words.crash, 'crash');
  if (status === 'paused') return [crash, offer(words.resume, 'resume')];
  const failover = isPrimary ? offer(words.replicate, 'heartbeat') : offer(words.promote, 'timeout');
  return [crash, offer(words.pause, 'pause'), ...(design.type === 'asyncPrimary' ? [failover] : [])];
}

/** A server's menu: its faults, requests for the key that was used last, and its links. */
export function serverMenu(
  { words, view, design, dispatch }: BaselineProps,
  server: ContrastServer,
  operations: readonly OperationView[],
): MenuContent {
  const { id } = server;
  const item = ({ label, action }: Offer, name: string = action.type): MenuItem => ({
    name,
    label,
    run: () => dispatch({ name: 'act', detail: action }),
  });
  const target = { client: 'me', key: operations.at(-1)?.key ?? 'x', server: id };
  // A new number, so that a read shows which write it returns.
  const value = String(operations.reduce((most, one) => Math.max(most, Number(one.value) || 0), 0) + 1);
  const requests = [
    item({ label: words.write, action: { type: 'clientWrite', value, ...target } }, 'write'),
    item({ label: words.read, action: { type: 'clientRead', ...target } }, 'read'),
  ];
  const links = linksOf(view)
    .filter(({ a, b }) => a === id || b === id)
    .map(({ a, b, isCut }) =>
      item({ label: words.link(a, b, isCut), action: { type: isCut ? 'mend' : 'cut', a, b } }, `link ${a} ${b}`),
    );
  return { title: `S${id}`, groups: [serverActions(server, design, words).map((one) => item(one)), requests, links] };
}
