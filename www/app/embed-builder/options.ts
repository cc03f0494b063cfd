// The options `show` and `rest` of a figure, and when the page adds the view `title` by itself.

import { VIEWS } from '../../src/model/figure/figure.js';
import type { Attributes, Choices } from './choices.js';

/** As the value of `rest`: the figure opens at its start. */
export const NO_REST = 'none';

export type View = (typeof VIEWS)[number];

export const viewsOf = ({ show }: Attributes): string[] => show?.split(/[\s,]+/) ?? [];

/** The options with one view on or off. The only view stays. */
export function withView(options: Attributes, view: View, isOn: boolean): Attributes {
  const shown = viewsOf(options);
  if (shown.includes(view) === isOn) return options;
  const show = VIEWS.filter((one) => (one === view ? isOn : shown.includes(one))).join(' ');
  return show ? { ...options, show } : options;
}

/** The user has switched a view. */
export const switchView = ({ options }: Choices, view: View, isOn: boolean): Partial<Choices> => ({
  options: withView(options, view, isOn),
  ...(view === 'title' && { declinesTitle: !isOn }),
});

/** The options once the user has typed this title. An empty one loses the view, which would show "5 servers". */
export function optionsForTitle({ options, annotations, declinesTitle }: Choices, title: string): Attributes {
  return declinesTitle || title === annotations.title ? options : withView(options, 'title', title.trim() !== '');
}
