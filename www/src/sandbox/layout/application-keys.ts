import { ROLE, STATUS } from '../../engine/frame.js';
import { command, type KeyContext, type Press, playbackCommands } from '../../shell/keyboard.js';
import type { Command } from '../../store/commands/commands.js';
import { layoutOf } from '../../store/tabs.js';

/** Like `playbackCommands`, but also handles the keys that change the run. */
export function commandsFor(press: Press, situation: KeyContext): Command[] | null {
  if (isTypedInForm(press, situation)) return [];
  if (press.isCommand) return modifierCommands(press.key, press.isShifted);
  if (!press.isShifted && (press.key === 'arrowleft' || press.key === 'arrowright'))
    return [command('stepOnce', press.key === 'arrowleft' ? -1 : 1)];
  return playbackCommands(press, situation) ?? actionCommands(press.key, situation, press.focused);
}

/** The keys of a surface that owns its page. */
export function sandboxCommands(press: Press, situation: KeyContext): Command[] | null {
  if (press.key === 'j' && !press.isCommand && !isTypedInForm(press, situation))
    return [command('stepToChange', press.isShifted ? -1 : 1)];
  return commandsFor(press, situation);
}

/** Whether a letter was typed while a form of the toolbar is open. M and P operate the partition form, so they stay its shortcuts. */
function isTypedInForm({ key, isCommand }: Press, { tab, sheet, picked }: KeyContext): boolean {
  if (isCommand || !/^[a-z]$/.test(key) || layoutOf(tab) === 'lab') return false;
  return picked ? key !== 'm' && key !== 'p' : sheet !== null;
}

/** The shortcuts with Ctrl or ⌘. */
function modifierCommands(key: string, isShifted: boolean): Command[] | null {
  if (key === 'y' || (key === 'z' && isShifted)) return [command('redo', undefined)];
  return key === 'z' ? [command('undo', undefined)] : null;
}

function actionCommands(key: string, { frame, selection, picked }: KeyContext, focused: number): Command[] | null {
  const server = selection?.kind === 'server' ? frame.servers[selection.id - 1] : undefined;
  switch (key) {
    case 'c':
      return server
        ? [command('act', { type: server.status === STATUS.crashed ? 'restart' : 'crash', server: server.id })]
        : [];
    case 't':
      // A leader has no election timer.
      return server && server.role !== ROLE.leader ? [command('act', { type: 'timeout', server: server.id })] : [];
    case 'h':
      return frame.hasBadLink ? [command('act', { type: 'heal' })] : [];
    case 'w':
      return [command('write', undefined)];
    case 'f':
      return [command('fork', undefined)];
    case 'n':
      return [command('runToNext', null)];
    case 'y':
      return [command('why', selection)];
    case 'p':
      return [command('pick', picked ? null : [])];
    case 'm': {
      const id = focused || server?.id;
      return id ? [togglePickCommand(id, picked)] : [];
    }
    case 'l': {
      if (selection?.kind === 'link') return [command('editLink', selection)];
      const a = focused || server?.id || 1;
      return frame.header.servers > 1 ? [command('editLink', { a, b: (a % frame.header.servers) + 1 })] : [];
    }
    case 'escape':
      if (picked) return [command('pick', null)];
      return selection?.kind === 'link' ? [command('select', { kind: 'server', id: selection.a })] : null;
    case 'enter': {
      if (!picked || picked.size === 0) return null;
      const others = frame.servers.map(({ id }) => id).filter((id) => !picked.has(id));
      if (others.length === 0) return [];
      return [command('act', { type: 'partition', groups: [[...picked], others] }), command('pick', null)];
    }
    default:
      return /^[1-9]$/.test(key) ? digitCommands(Number(key), picked) : null;
  }
}

function digitCommands(id: number, picked: ReadonlySet<number> | null): Command[] {
  return [picked ? togglePickCommand(id, picked) : command('select', { kind: 'server', id })];
}

/** Adds a server to the picked side of a partition, or removes it from that side. */
function togglePickCommand(id: number, picked: ReadonlySet<number> | null): Command {
  const group = new Set(picked);
  if (!group.delete(id)) group.add(id);
  return command(
    'pick',
    [...group].sort((a, b) => a - b),
  );
}
