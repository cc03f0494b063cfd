// The editor's colours, from the site's tokens, so that they follow the light and the dark theme.

import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import type { Extension } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const tint = (percent: number): string => `color-mix(in srgb, var(--raft-accent) ${percent}%, transparent)`;

const SYNTAX = HighlightStyle.define([
  { tag: [tags.keyword, tags.self], color: 'var(--raft-paused)' },
  { tag: [tags.function(tags.propertyName), tags.function(tags.variableName)], color: 'var(--raft-accent)' },
  {
    tag: [tags.function(tags.definition(tags.propertyName)), tags.className],
    color: 'var(--raft-accent)',
    fontWeight: '600',
  },
  { tag: [tags.string, tags.regexp], color: 'var(--raft-leader)' },
  { tag: [tags.number, tags.bool, tags.null], color: 'var(--raft-candidate)' },
  { tag: tags.comment, color: 'var(--raft-muted)', fontStyle: 'italic' },
]);

const LAYOUT = EditorView.theme({
  '&': { height: '100%', color: 'var(--raft-ink)', fontSize: 'var(--code-size)' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--code-font)', lineHeight: '1.55', overflow: 'auto', scrollbarWidth: 'thin' },
  '.cm-content': { caretColor: 'var(--raft-ink)', padding: '8px 0' },
  // The rest of a wrapped line is indented.
  '.cm-line': { paddingLeft: 'calc(6px + 8ch)', textIndent: '-8ch' },
  '.cm-gutters': { border: 'none', backgroundColor: 'var(--raft-surface)', color: 'var(--raft-muted)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '40px', padding: '0 8px 0 4px' },
  '.cm-activeLine': { backgroundColor: 'transparent' },
  '&.cm-focused .cm-activeLine:not(.cm-failedLine)': { backgroundColor: tint(6) },
  '.cm-line.cm-failedLine': {
    backgroundColor: 'var(--raft-warn-soft)',
    boxShadow: 'inset 3px 0 var(--raft-candidate)',
  },
  '&.cm-focused .cm-matchingBracket, .cm-searchMatch, .cm-snippetField': { backgroundColor: tint(20) },
  '&.cm-focused .cm-nonmatchingBracket': { backgroundColor: 'var(--raft-danger-soft)' },
  '.cm-searchMatch-selected': { outline: '1px solid var(--raft-accent)' },
  '.cm-content ::selection': { backgroundColor: tint(30) },
  '.cm-tooltip': {
    border: '1px solid var(--raft-line-strong)',
    borderRadius: 'var(--_radius-s)',
    backgroundColor: 'var(--raft-raised)',
    boxShadow: 'var(--raft-shadow)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul': {
    fontFamily: 'var(--code-font)',
    maxHeight: '20em',
    borderRadius: 'var(--_radius-s)',
  },
  '.cm-tooltip.cm-tooltip-autocomplete > ul > li': { padding: '3px 8px' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': { background: 'var(--raft-accent)', color: 'var(--raft-on-accent)' },
  '.cm-completionDetail': { fontStyle: 'normal', fontSize: '0.92em' },
  '.cm-tooltip.cm-completionInfo': { maxWidth: '260px', padding: '6px 10px' },
  '.cm-panels': { zIndex: '1', backgroundColor: 'var(--raft-sunken)', color: 'var(--raft-ink)' },
  '.cm-panels-top': { borderBottom: '1px solid var(--raft-line)' },
  '.cm-textfield, .cm-button, .cm-button:active': {
    border: '1px solid var(--raft-line-strong)',
    borderRadius: 'var(--_radius-s)',
    background: 'var(--raft-surface)',
    color: 'var(--raft-ink)',
    fontSize: 'var(--_text-xs)',
  },
  // As in scale.css, which does not reach the editor's shadow root.
  '@media (pointer: coarse)': { '.cm-scroller, .cm-textfield': { fontSize: '16px' } },
});

export const THEME: Extension = [syntaxHighlighting(SYNTAX), LAYOUT];
