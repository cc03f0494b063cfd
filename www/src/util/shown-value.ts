/** The sign for a key that has no value. */
export const UNSET = '∅';

/** A value as sentences and views write it. The empty string is `""`, so that it differs from a missing value. */
export const shownValue = (value: string | null): string => (value === null ? UNSET : value || '""');
