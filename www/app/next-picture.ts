import { afterPicture } from '../src/ui/after-picture.js';

/** Waits until the page has been painted once more, so that what follows does not hold that up. */
export const nextPicture = (): Promise<void> => new Promise(afterPicture);
