// A run's title and captions in the address of the Embed page.

import { type Annotations, byPosition } from '../../src/publish/captions/annotations.js';

/** A server's number in a generated caption. After an equals sign, it would be a value. */
const NUMBERED_SERVER = /(?<!= )\bS(\d+)\b/g;

/**
 * Reads `title=…&caption=1200ms+Text&caption=1300ms-step42+Text&generated=1.2&until=50` from the builder's address. Generated
 * captions get the servers' `names`, which those of a post that was stored by 0.3.0 or earlier lack.
 */
export function parseAnnotations(hash: string, names: readonly string[] = []): Annotations {
  const options = new URLSearchParams(hash.slice(1));
  const generated = options.get('generated')?.split('.') ?? [];
  const subjects = options.get('subjects')?.split('.') ?? [];
  const captions = options.getAll('caption').flatMap((value, at) => {
    const [, time, step, replaces, text = ''] =
      /^(\d{1,9}(?:\.\d+)?)ms(?:-step(\d{1,9}))?(?:-replaces(\d{1,9}))? (.*)$/s.exec(value) ?? [];
    const isGenerated = generated.includes(String(at + 1));
    return time
      ? [
          {
            timeMs: Number(time),
            ...(step && { step: Number(step) }),
            ...(replaces && { replaces: Number(replaces) }),
            ...(isGenerated && { isGenerated }),
            ...(subjects[at] && { subject: subjects[at] }),
            text: isGenerated ? text.replace(NUMBERED_SERVER, (number, id) => names[id - 1] || number) : text,
          },
        ]
      : [];
  });
  const removed = options
    .get('removed')
    ?.match(/\d{1,9}/g)
    ?.map(Number);
  const until = options.get('until') ?? '';
  return {
    title: options.get('title') ?? '',
    captions: captions.sort(byPosition),
    ...(/^\d{1,9}$/.test(until) && { until: Number(until) }),
    isPending: options.get('captions') === 'auto',
    isComplete: options.get('captions') === 'all',
    unplaced: options.getAll('unplaced'),
    ...(removed && { removed }),
  };
}

/** The inverse of `parseAnnotations`. The result can be appended to a hash. */
export function formatAnnotations({
  title,
  captions,
  until,
  isPending,
  isComplete,
  unplaced = [],
  removed = [],
}: Annotations): string {
  const options = new URLSearchParams(title ? { title } : {});
  for (const { timeMs, step, replaces, text } of captions)
    options.append(
      'caption',
      `${timeMs}ms${step === undefined ? '' : `-step${step}`}${replaces ? `-replaces${replaces}` : ''} ${text}`,
    );
  const generated = captions.flatMap(({ isGenerated }, at) => (isGenerated ? at + 1 : []));
  if (generated.length > 0) options.set('generated', generated.join('.'));
  const subjects = captions.map(({ subject = '' }) => subject);
  if (subjects.some(Boolean)) options.set('subjects', subjects.join('.'));
  if (removed.length > 0) options.set('removed', removed.join('.'));
  for (const text of unplaced) options.append('unplaced', text);
  if (until !== undefined) options.set('until', String(until));
  if (isPending || isComplete) options.set('captions', isPending ? 'auto' : 'all');
  return options.size > 0 ? `&${options}` : '';
}
