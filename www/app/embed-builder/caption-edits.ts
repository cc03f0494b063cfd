// Edits the captions of a post. The options `start`, `end` and `rest` name captions by number, so each edit renumbers them.

import { byPosition, type Caption, withPlaced } from '../../src/publish/captions/annotations.js';
import { timeIn } from '../../src/scenario/presentation/story.js';
import type { Attributes, Choices } from './choices.js';

const MOMENTS = ['start', 'end', 'rest'] as const;
export type MomentName = (typeof MOMENTS)[number];

/** The caption that each option names. */
export type Anchors = Partial<Record<MomentName, Caption | undefined>>;

export interface Removal {
  /** A string is an unplaced text. */
  item: Caption | string;
  index: number;
  /** The options that named it. */
  names: MomentName[];
  /** Readers did not see it, because the figure started later. */
  wasBeforeStart?: boolean;
}

const hasText = ({ text }: Caption): boolean => text.trim() !== '';

/** The captions that readers see. The first has the number 1. */
export const numbered = (captions: readonly Caption[]): Caption[] => captions.filter(hasText);

/** Each edit returns a change of the choices. */
export class CaptionEdits {
  readonly #choices: Choices;
  readonly #captions: Caption[];
  readonly #unlisted: readonly Caption[];
  readonly #shown: Caption[];

  /** `unlisted` are captions of the run's script that the post does not list. They have numbers too. */
  constructor(choices: Choices, unlisted: readonly Caption[] = []) {
    this.#choices = choices;
    this.#captions = choices.annotations.captions;
    this.#unlisted = unlisted;
    this.#shown = numbered(this.#withUnlisted(this.#captions));
  }

  /** It is 0 for a caption without text. */
  numberOf(caption: Caption): number {
    return this.#shown.indexOf(caption) + 1;
  }

  named(name: MomentName): Caption | undefined {
    return this.#shown[Number(this.#choices.options[name]) - 1];
  }

  /** Whether readers see it between the start and the end. */
  canOpenOn(caption: Caption): boolean {
    const [first, last] = rangeOf(this.#choices.options, this.#shown);
    const number = this.numberOf(caption);
    return first <= number && number <= last;
  }

  choose(name: MomentName, value: string | undefined): Partial<Choices> {
    const { options, emptied, removals } = this.#choices;
    return {
      options: withOpeningInRange({ ...options, [name]: value }, this.#shown),
      emptied: { ...emptied, [name]: undefined },
      removals: removals.map((one) => ({ ...one, names: one.names.filter((other) => other !== name) })),
    };
  }

  add(caption: Caption): Partial<Choices> {
    return this.#apply([...this.#captions, caption].sort(byPosition), this.#anchors());
  }

  rewrite(old: Caption, caption: Caption): Partial<Choices> {
    return this.#replace(this.#captions.with(this.#captions.indexOf(old), caption), caption);
  }

  move(old: Caption, caption: Caption): Partial<Choices> {
    return this.#replace([...this.#captions.filter((one) => one !== old), caption].sort(byPosition), caption);
  }

  /** Turns the unplaced text at `index` into a caption. */
  place(index: number, caption: Caption): Partial<Choices> {
    return this.#replace(withPlaced(this.#captions, caption), caption, this.#unplaced.toSpliced(index, 1));
  }

  remove(caption: Caption): Partial<Choices> {
    const index = this.#captions.indexOf(caption);
    const anchors = this.#anchors();
    const names = MOMENTS.filter((name) => anchors[name] === caption);
    const wasBeforeStart = hasText(caption) && this.numberOf(caption) < Number(this.#choices.options.start);
    for (const name of names) anchors[name] = neighbourOf(caption, this.#withUnlisted(this.#captions), name);
    return {
      ...this.#apply(this.#captions.toSpliced(index, 1), anchors),
      removals: [...this.#choices.removals, { item: caption, index, names, wasBeforeStart }],
    };
  }

  removeUnplaced(index: number): Partial<Choices> {
    return {
      ...this.#apply(this.#captions, this.#anchors(), this.#unplaced.toSpliced(index, 1)),
      removals: [...this.#choices.removals, { item: this.#unplaced[index] ?? '', index, names: [] }],
    };
  }

  /** Undoes the last removal, and keeps any edits since. */
  restore(): Partial<Choices> {
    const last = this.#choices.removals.at(-1);
    if (!last) return {};
    const { item, index, names, wasBeforeStart } = last;
    const removals = this.#choices.removals.slice(0, -1);
    const anchors = this.#anchors();
    if (typeof item === 'string')
      return { ...this.#apply(this.#captions, anchors, this.#unplaced.toSpliced(index, 0, item)), removals };
    if (wasBeforeStart && this.named('start')) anchors.start ??= this.named('start');
    for (const name of names) anchors[name] = item;
    return { ...this.#apply(this.#captions.toSpliced(index, 0, item).sort(byPosition), anchors), removals };
  }

  get #unplaced(): string[] {
    return this.#choices.annotations.unplaced ?? [];
  }

  #withUnlisted(captions: readonly Caption[]): Caption[] {
    return [...this.#unlisted, ...captions].sort(byPosition);
  }

  #anchors(): Anchors {
    const { options, annotations, emptied } = this.#choices;
    const anchors: Anchors = {};
    for (const name of MOMENTS) {
      // A post starts at whichever caption is first. Otherwise, moving that caption would cut off those it passes.
      const isDefault = name === 'start' && options.start === '1' && annotations.until !== undefined;
      const caption = emptied[name] ?? (isDefault ? undefined : this.named(name));
      if (caption) anchors[name] = caption;
    }
    return anchors;
  }

  /** `successor` takes over the options of any caption that `captions` lacks. */
  #replace(captions: Caption[], successor: Caption, unplaced = this.#unplaced): Partial<Choices> {
    const anchors = this.#anchors();
    const all = this.#withUnlisted(captions);
    for (const name of MOMENTS) if (anchors[name] && !all.includes(anchors[name])) anchors[name] = successor;
    return this.#apply(captions, anchors, unplaced);
  }

  #apply(captions: Caption[], anchors: Anchors, unplaced = this.#unplaced): Partial<Choices> {
    const all = this.#withUnlisted(captions);
    const shown = numbered(all);
    const options = { ...this.#choices.options };
    const emptied: Anchors = {};
    for (const name of MOMENTS.filter((one) => one in anchors)) {
      let caption = anchors[name];
      if (caption && !hasText(caption)) {
        emptied[name] = caption;
        caption = neighbourOf(caption, all, name);
      }
      options[name] = caption && String(shown.indexOf(caption) + 1);
    }
    if (rankOf(options.end, shown) < rankOf(options.start, shown)) options.end = options.start;
    const annotations = { ...this.#choices.annotations, captions, unplaced };
    return { annotations, options: withOpeningInRange(options, shown), emptied };
  }
}

/** The end prefers the previous caption, so that the figure does not grow. The others prefer the next. */
function neighbourOf(caption: Caption, all: readonly Caption[], name: MomentName): Caption | undefined {
  const at = all.indexOf(caption);
  const [previous, next] = [all.slice(0, at).findLast(hasText), all.slice(at + 1).find(hasText)];
  return name === 'end' ? (previous ?? next) : (next ?? previous);
}

/** A caption's number. A time lies halfway between two numbers, and any other value is NaN. */
function rankOf(moment: string | undefined, shown: readonly Caption[]): number {
  const timeMs = timeIn(moment ?? '');
  return timeMs === undefined ? Number(moment || Number.NaN) : shown.filter((one) => one.timeMs <= timeMs).length + 0.5;
}

/** The numbers of the first and the last caption that the figure plays. */
const rangeOf = ({ start, end }: Attributes, shown: readonly Caption[]): [number, number] => [
  Math.ceil(rankOf(start, shown) || 1),
  Math.floor(rankOf(end, shown) || shown.length),
];

/** A figure cannot open before its start or after its end, so such an opening moves to the nearest caption between them. */
export function withOpeningInRange(options: Attributes, shown: readonly Caption[]): Attributes {
  const rank = rankOf(options.rest, shown);
  const isEarly = rank < rankOf(options.start, shown);
  const isLate = rank > rankOf(options.end, shown);
  if (!isEarly && !isLate) return options;
  const [first, last] = rangeOf(options, shown);
  return { ...options, rest: first > last ? undefined : String(isEarly ? first : last) };
}
