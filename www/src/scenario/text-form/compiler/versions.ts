// The scenario versions that texts and JSON have (docs/reference/compatibility.md).

/** The oldest version that a text can name. */
export const FIRST_VERSION = 2;
/** The version of a text that names none. */
export const LATEST_VERSION = 6;
/**
 * The version of a JSON scenario or a challenge that names none. Such a file is stored data: its script depends on exact times
 * and messages, so this never changes.
 */
export const DEFAULT_JSON_VERSION = 3;
