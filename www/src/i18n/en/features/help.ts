/** Strings of the help sheet. */
export const shortcuts = {
  title: 'Keyboard shortcuts',
  hint: 'Shortcuts work while the playground has the focus. On its own page they also work while nothing has it.',
  debugging:
    'To debug a step, pause and open Algorithm. Step through follows its lines of Rust, and Debug this stops at them in the browser’s developer tools.',
  groups: [
    {
      title: 'Playback',
      keys: [
        ['Space K', 'Play or pause'],
        ['← →', 'One step back or forward; the Sandbox skips steps that show nothing'],
        ['Shift ← →', 'Exactly ten steps; forward stops at a breakpoint'],
        ['J Shift+J', 'Next or previous change; skips heartbeats'],
        ['Home End', 'Go to the start or the end; End stops at a breakpoint'],
        [', .', 'Previous or next election, fault or violation'],
        ['N', 'Run to the next breakpoint'],
        ['Ctrl+Z Ctrl+Shift+Z', 'Undo or redo your last action'],
        ['F', 'Start a new branch here'],
        ['?', 'Show these shortcuts'],
      ],
    },
    {
      title: 'Cluster',
      keys: [
        ['1–9', 'Select a server'],
        ['↑ ↓', 'In the cluster view: next server, message or link'],
        ['C', 'Crash or restart the selected server'],
        ['T', 'Fire its election timeout'],
        ['P', 'Partition: pick one side, then press Enter'],
        ['M', 'Put the focused or selected server on that side'],
        ['L', 'Edit a link: cut, latency, loss'],
        ['H', 'Heal all links'],
        ['W', 'Send the request of Tools → Request; at first a write'],
        ['Q', 'Show or hide the quorums'],
        ['Y', 'Explain the selection, and why nothing is happening'],
      ],
    },
    {
      title: 'Logs and Lab',
      keys: [
        ['← → ↑ ↓ Page Home End', 'Logs: move by entry, by page, to the first or last'],
        ['← → ↑ ↓', 'Diagram: along a lane, to the cause, along a message'],
        ['+ − 0 [ ]', 'Diagram: zoom, fit, start and end of a range'],
        ['O Enter', 'Diagram: unfold an idle stretch, go to the moment'],
        ['+ − 0', 'Client history: zoom, fit'],
        ['F2 Delete', 'Branches: rename, delete (Ctrl+Z restores)'],
        ['R A', 'Author: start or stop recording, add a caption'],
      ],
    },
  ] as { title: string; keys: [keys: string, effect: string][] }[],
};
