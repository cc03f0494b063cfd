// The icons of the first page and of a lesson's outline, on a grid of 16 × 16.

const ICONS = {
  lesson: '<circle cx="8" cy="8" r="5.5"/>',
  puzzle: '<path d="M2 4.5h3a2 2 0 1 1 3.5 0h3v3a2 2 0 1 1 0 3.5v3H2Z"/>',
  finished: '<circle cx="8" cy="8" r="6.5"/><path d="m5.2 8.2 2 2 3.6-4" stroke="var(--raft-surface)"/>',
  next: '<circle cx="8" cy="8" r="7"/><path d="M6 4.5v7l5.5-3.5Z" fill="var(--raft-surface)" stroke="none"/>',
  embed: '<path d="M5 4 1 8l4 4M11 4l4 4-4 4"/>',
  debug: '<path d="M1.5 4h9l4 4-4 4h-9Z"/>',
  host: '<path d="M1.5 3h4.5l2 2h6.5v8h-13Z"/>',
  go: '<path d="M3 8h10M9 4l4 4-4 4"/>',
  pause: '<path d="M5 3.5v9M11 3.5v9" stroke-width="2.5"/>',
  play: '<path d="M4.5 2.5v11l9-5.5Z"/>',
  ask: '<path d="M5 5.5a3 3 0 1 1 4.5 2.6C8.5 8.7 8 9.2 8 10.5M8 13.5v.1"/>',
  compare: '<path d="M2 3h12v10H2ZM8 3v10"/>',
  down: '<path d="m4.5 6.5 3.5 3.5 3.5-3.5"/>',
  search: '<circle cx="7" cy="7" r="4.75"/><path d="m10.5 10.5 3.5 3.5"/>',
};

/** Several names give one icon with a group for each, of which a style sheet shows one. @param {(keyof typeof ICONS)[]} names */
export const icon = (...names) =>
  `<svg class="icon" width="16" height="16" viewBox="0 0 16 16" fill="none" stroke="currentColor" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round" aria-hidden="true">${names.map((name) => `<g data-icon="${name}">${ICONS[name]}</g>`).join('')}</svg>`;
