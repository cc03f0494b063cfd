import type { MarkKind } from '../../../analysis/events/timeline-marks.js';
import type { ExportFormat } from '../../../analysis/index.js';
import { decimal } from '../../numbers.js';

/** Strings of the Share dialog and of opening files. */
export const share = {
  linkField: 'Link to this run',
  copy: 'Copy link',
  linkLength: (length: number): string =>
    `${decimal(length)} characters. It opens this run at this moment. Nothing is uploaded.`,
  measuring: 'Creating the link…',
  linkLong: (length: number, max: number): string =>
    `${decimal(length)} characters. Some apps truncate links after ${decimal(max)}, so the recording file is safer.`,
  linkTooLong: (length: number, max: number): string =>
    `The link would have ${decimal(length)} characters, and the limit is ${decimal(max)}. Save the recording instead.`,
  copiedLong: (length: number): string =>
    `Link copied. Some apps may truncate its ${decimal(length)} characters. You can also save a file under Share.`,
  noClipboard: 'The clipboard is not available.',
  copyByHand: 'Copy the selected text',
  post: 'Put this run in a post',
  postText: 'A figure of the run up to this step, with captions that you can edit.',
  saveRecording: 'Save recording',
  saveDraft: 'Save the draft',
  recordingText: 'A file with the whole run and all its branches, to reopen here.',
  exports: 'Exports for other tools',
  formats: {
    'trace-json': 'Every event, to reopen here or verify with raft-sim replay',
    shiviz: 'Log with vector clocks, for ShiViz',
    mermaid: 'Sequence diagram, for Markdown',
    'chrome-trace': 'Timeline, for Perfetto',
    tla: 'Trace for TLC, in the format of etcd’s trace validation',
    'history-jsonl': 'Client history, for raft-sim check',
    edn: 'Client history, for Jepsen’s checkers',
  } as Record<ExportFormat, string>,
  save: (what: string): string => `Save ${what}`,
  untilNow: 'Exports cover the current branch up to this moment.',
  modified: (rules: string): string => `${rules}. File names, exports and figures are marked.`,
  making: (format: string): string => `Exporting ${format}…`,
  saved: (name: string): string => `Saved as ${name}.`,
  figures: 'Pictures',
  view: {
    ring: 'Cluster',
    timeline: 'Timeline',
    logs: 'Logs',
    diagram: 'Space-time diagram',
    history: 'Client history',
    metrics: 'Metrics',
    branches: 'Branches',
    explorer: 'States at each depth',
  },
  /** The legend of the exported timeline. */
  marks: {
    commit: 'commit',
    fault: 'fault',
    move: 'move',
    election: 'election',
    leader: 'new leader',
    violation: 'violation',
  } as Record<MarkKind | 'commit', string>,
  figure: (view: string, format: string): string => `Save ${view} as ${format}`,
  otherFigures: 'Each picture shows its panel as it looks now. The panel opens briefly while it is saved.',
  noFigure: (view: string): string => `${view}: nothing to export yet.`,
  openFile: 'Open a file…',
  openText:
    'Open a recording, scenario, trace or client history, or drop it anywhere on the playground. Your current run is kept.',
  opened: (name: string): string => `Opened ${name}.`,
  replayed: (name: string, events: number): string => `Replayed ${name}: all ${decimal(events)} events match.`,
  diverged: (name: string, event: number, expected: string, got: string): string =>
    `The replay of ${name} diverges at event ${event}. The trace has “${expected}”, but the replay has “${got}”.`,
  tooLarge: (name: string, bytes: number, max: number): string =>
    `${name} has ${decimal(Math.ceil(bytes / 1e6))} MB; files of up to ${decimal(Math.floor(max / 1e5) / 10)} MB can be opened.`,
  emptyFile: (name: string): string => `${name} is empty.`,
  unreadable: (name: string): string => `${name} could not be read.`,
  fenced: (name: string): string => `${name} has JSON inside a Markdown code fence. Keep only the JSON.`,
  notJson: (name: string, why: string): string =>
    `${name} is not JSON, or is truncated (${why}). Choose a recording, scenario or trace.`,
  foreign: (name: string): string => `${name} is JSON, but not a recording, scenario or trace.`,
  refused: (name: string, why: string): string => `${name} cannot be opened: ${why}`,
  embed: 'HTML for the whole playground',
  embedText:
    'Paste this into a page to embed the run. The script loads from this site, but you can also host the built files yourself.',
  embedField: 'HTML to embed this run',
  copyEmbed: 'Copy HTML',
  embedCopied: 'HTML copied.',
  leftTooLongToKeep:
    'Your previous run is too long to restore after a reload. Go back to it and save it as a file under Share.',
  notRestored: 'Your last run could not be restored: browser storage did not respond. Reload to try again.',
  restarted: 'Your run was too long to store and has restarted. Everything else was restored.',
};
