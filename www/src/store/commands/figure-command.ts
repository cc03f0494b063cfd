/** A figure of a view as it is just now. */
export interface FigureCommand {
  of: (typeof FIGURES)[number];
  format: FigureFormat;
}

/** The views that there are figures of. */
export const FIGURES = ['ring', 'timeline', 'logs', 'diagram', 'history', 'metrics', 'branches', 'explorer'] as const;
export const FIGURE_FORMATS = ['svg', 'png'] as const;
export type FigureFormat = (typeof FIGURE_FORMATS)[number];
