// The code of views that a figure waits for, so that it shows all that its poster did.

/** `show` lists the views. A failed download of the notes is left to the view, which plays without them. */
export async function importFirstViews(show: string, hasNotes: boolean): Promise<void> {
  const rows = /\brows\b/.test(show) ? await import('./looks/rows-view.js') : undefined;
  if (!hasNotes) return;
  await Promise.allSettled([
    // A direct import would make the bundler split the code of the rows, which then compresses worse.
    rows?.importNotes(),
    /\bring\b/.test(show) && import('../panels/stage/labels/annotations-view.js'),
  ]);
}
