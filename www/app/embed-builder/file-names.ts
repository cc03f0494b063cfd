import type { Scenario } from '../../src/analysis/index.js';
import type { BuiltFigure } from './choices.js';

/** What a figure's files are called. Every scenario that is written in place has the id `inline`, and every new cluster `free`. */
export const nameOf = (figure: BuiltFigure | null, scenario: Pick<Scenario, 'id' | 'title'> | undefined): string =>
  figure?.attributes.id ||
  figure?.title ||
  (scenario?.id === 'inline' || scenario?.id === 'free' ? scenario.title.en : scenario?.id) ||
  '';
