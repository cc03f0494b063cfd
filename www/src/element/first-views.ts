// The code of views that a figure waits for, so that it shows all that its poster did.

/** `show` lists the views. A failed download of the notes is left to the view, which plays without them. */
export function importFirstViews(show: string, hasNotes: boolean): Promise<unknown> {
  const hasRows = /\brows\b/.test(show);
  const notes = [
    hasNotes && hasRows && import('../panels/rows/paint/annotations.js'),
    hasNotes && /\bring\b/.test(show) && import('../panels/stage/labels/annotations-view.js'),
  ];
  return Promise.all([hasRows && import('./looks/rows-view.js'), Promise.allSettled(notes)]);
}
