// The sequence diagram of a film's frames.

import type { FigureOptions } from '../../scenario/presentation/figure.js';
import type { Story } from '../../scenario/presentation/story.js';
import { lastStepOf, sequenceOf, traceOf } from '../../views/sequence/rows.js';
import type { Sequence } from '../../views/sequence/sequence.js';
import { hasSequence, sequenceReader } from '../poster/sequence.js';
import type { PosterMoment } from '../poster/view.js';

/** Like `sequenceReader`, but each diagram has the columns of the whole story, so that none shifts when a client or a server joins. */
export function steadySequenceReader(
  scenes: (PosterMoment & { story: Story })[],
  figure: FigureOptions,
): ReturnType<typeof sequenceReader> {
  const read = sequenceReader(figure);
  if (!hasSequence(figure)) return read;
  const ofStories = scenes.map(
    (scene) => sequenceOf(traceOf(scene).readTo(lastStepOf(scene.run, scene.story)), [], scene).columns,
  );
  return (scene, run) => {
    const sequence = read(scene, run).sequence as Sequence;
    const columns = ofStories[run] ?? [];
    // A frame keeps its own columns if a highlight shows one that the story otherwise hides.
    const suffice = sequence.columns.every(({ actor }) => columns.some((one) => one.actor === actor));
    return { ...scene, sequence: suffice ? { ...sequence, columns } : sequence };
  };
}
