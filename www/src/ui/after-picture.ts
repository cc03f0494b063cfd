/** Does something when the next picture has been painted, and not in the same breath. */
export function afterPicture(act: () => void): void {
  requestAnimationFrame(() => setTimeout(act));
}
