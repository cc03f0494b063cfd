// The elements in jsdom, where applications run their tests.

import { expect, test } from 'vitest';
import { Project } from './support/project.js';

// Version 27.3 has added `replaceSync`, and a later one `adoptedStyleSheets`.
test.each(['27.4.0', '31.3.0'])('in jsdom %s, the elements show their children and fire no events', async (version) => {
  const project = await Project.with([`jsdom@${version}`], 'jsdom');
  const idle = { answers: [false, false, false], shown: ['The fallback'] };
  const printed = await project.run('node', ['main.js']);
  expect(JSON.parse(printed)).toEqual({ elements: { 'raft-playground': idle, 'raft-contrast': idle }, problems: [] });
});
