import { expect, test } from 'vitest';
import { randomOf } from '../../../course/grader/simulation/random.js';
import type { Caption } from '../../src/publish/captions/annotations.js';
import { CaptionEdits, numbered } from './caption-edits.js';
import { type Choices, choicesFor } from './choices.js';

/** A post with the captions A to H, 100 ms apart. */
function postWith(options: string, unlisted: Caption[] = []) {
  const captions = [...'ABCDEFGH'].map((text, i) => `&caption=${100 * (i + 1)}ms+${text}`).join('');
  let choices = choicesFor({ search: '', hash: `#v1:AAAA&until=99&${options}${captions}` });
  const edits = () => new CaptionEdits(choices, unlisted);
  return {
    choices: () => choices,
    caption: (text: string) => choices.annotations.captions.find((one) => one.text === text) as Caption,
    /** Returns the texts at the start, the opening and the end. */
    edit(make: (edits: CaptionEdits) => Partial<Choices>): string {
      choices = { ...choices, ...make(edits()) };
      return (['start', 'rest', 'end'] as const).map((name) => edits().named(name)?.text ?? '-').join('');
    },
  };
}

test('Start, End and the opening stay with their captions', () => {
  const { edit, caption } = postWith('start=2&rest=5&end=7');
  expect(edit((it) => it.add({ timeMs: 50, text: '' }))).toBe('BEG');
  expect(edit((it) => it.rewrite(caption(''), { timeMs: 50, text: 'X' }))).toBe('BEG');
  expect(edit((it) => it.move(caption('E'), { timeMs: 250, text: 'E' }))).toBe('BEG');
  expect(edit((it) => it.remove(caption('A')))).toBe('BEG');
  expect(edit((it) => it.restore())).toBe('BEG');
});

test('removing a chosen caption chooses a neighbour, and Undo takes that back unless the user has chosen since', () => {
  const { edit, caption } = postWith('start=2&rest=5&end=7');
  expect([...'EGB'].map((text) => edit((it) => it.remove(caption(text))))).toEqual(['BFG', 'BFF', 'CFF']);
  expect(edit((it) => it.restore())).toBe('BFF');
  expect(edit((it) => it.choose('rest', '3'))).toBe('BCF');
  expect(edit((it) => it.restore())).toBe('BCG');
  expect(edit((it) => it.restore())).toBe('BCG');
});

test('a caption that is cleared and typed again stays the opening', () => {
  const { edit, caption } = postWith('rest=5');
  expect(edit((it) => it.rewrite(caption('E'), { timeMs: 500, text: '' }))).toBe('-F-');
  expect(edit((it) => it.rewrite(caption(''), { timeMs: 500, text: 'X' }))).toBe('-X-');
});

test('the opening stays between Start and End', () => {
  const { edit } = postWith('rest=5');
  expect(edit((it) => it.choose('start', '650ms'))).toBe('-G-');
  edit((it) => it.choose('start', undefined));
  expect(edit((it) => it.choose('end', '2'))).toBe('-BB');
});

test('a restored caption stays before the start', () => {
  const { edit, caption } = postWith('start=2');
  edit((it) => it.remove(caption('A')));
  expect(edit((it) => it.restore())).toBe('B--');
});

test('moving the first caption of a post cuts off no other', () => {
  const { edit, caption } = postWith('start=1&rest=1');
  expect(edit((it) => it.move(caption('A'), { timeMs: 450, text: 'A' }))).toBe('BA-');
});

test("the numbers count the script's own captions", () => {
  const { edit, caption } = postWith('rest=3&end=4', [{ timeMs: 250, text: 'S' }]);
  expect(edit((it) => it.remove(caption('A')))).toBe('-SC');
});

test('removing an unplaced text can be undone', () => {
  const { edit, choices } = postWith('unplaced=X&unplaced=Y');
  edit((it) => it.removeUnplaced(0));
  edit((it) => it.restore());
  expect(choices().annotations.unplaced).toEqual(['X', 'Y']);
});

test('after any edits, Start, the opening and End exist and are in order', () => {
  for (let seed = 0; seed < 100; seed++) {
    const random = randomOf(seed);
    const below = (limit: number) => Math.floor(random() * limit);
    const { edit, choices } = postWith('start=2&rest=5&end=7');
    for (let i = 0; i < 40; i++) {
      const { captions } = choices().annotations;
      const old = captions[below(captions.length)];
      const next = { timeMs: 100 * below(10), text: below(3) ? `${i}` : '' };
      edit((it) => {
        const others = old ? [it.remove(old), it.move(old, next), it.rewrite(old, { ...old, text: next.text })] : [];
        return [it.add(next), it.restore(), ...others][below(5)] ?? {};
      });
      const { options, annotations } = choices();
      const last = Math.max(1, numbered(annotations.captions).length);
      const numbers = [1, options.start, options.rest, options.end, last].filter(Boolean).map(Number);
      expect(numbers, `seed ${seed}, edit ${i}`).toEqual(numbers.toSorted((a, b) => a - b));
    }
  }
});
