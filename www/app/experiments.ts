// The built-in scenarios by chapter, for the menus that offer them.

import english from 'scenario-titles:en';
import curriculum from '../../course/content/lessons/course/curriculum.yaml';
import type { Language } from '../src/i18n/index.js';

/** The titles of the scenarios in one language, by id. */
export type Titles = typeof english;

export const CHAPTERS = curriculum.chapters;

/** Scenarios whose servers follow another design than Raft, which `<raft-contrast>` shows. */
export const CONTRASTS: ReadonlySet<string> = new Set(['write-all', 'async-primary', 'read-write-quorums']);

/** English comes with the page. Chinese is downloaded on demand. */
export const titlesIn = async (language: Language): Promise<Titles> =>
  language === 'zh' ? (await import('scenario-titles:zh')).default : english;
