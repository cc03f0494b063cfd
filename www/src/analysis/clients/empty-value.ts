/** How a sentence shows the empty string, so that it differs from the missing value of a key that was never written. */
export const EMPTY_VALUE = '""';
