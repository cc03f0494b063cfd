// Text in any script is cut between graphemes, and measured by what takes room.

import { expect, test } from 'vitest';
import { shorten, shortened } from '../../util/shorten.js';
import { abridged } from './abridge.js';
import { fitted, widthOf } from './letters.js';
import { measure, wrapped } from './text.js';

const FAMILY = '👨‍👩‍👧‍👦';
const REPEATS = 20;

test.for([FAMILY, '🇧🇷', '👍🏽', '1️⃣', 'e\u0301', 'कि', 'กี่'])('no cut falls inside %s', (grapheme) => {
  const text = grapheme.repeat(REPEATS);
  for (let room = 30; room < 120; room += 7) {
    const fits = (part: string) => measure(part, 10) <= room;
    const cuts = [
      abridged(text, fits),
      fitted(text, 10, room),
      shorten(text),
      shortened(text, fits) ?? '',
      ...wrapped(text, 10, room),
    ];
    expect(cuts.map((cut) => cut.replaceAll(grapheme, '').replace('…', ''))).toEqual(cuts.map(() => ''));
  }
});

test('an emoji is one character wide, and accents and controls take no room', () => {
  for (const width of [measure, widthOf]) {
    expect(width(FAMILY, 10)).toBe(width('😀', 10));
    expect(width('e\u0301\u200E', 10)).toBe(width('e', 10));
  }
});

test('Hindi and Cyrillic capitals get about the room that a wide font needs', () => {
  expect(measure('हिन्दी', 1)).toBeLessThan(3);
  // DejaVu Sans needs 7.75 em.
  expect(measure('ОЖИДАЮЩИЙ', 1)).toBeGreaterThan(7.75);
});
