import type { ParsedHistory } from '../../workshop.js';

/** A client history from a file, shown in place of the run's own. */
export interface HistoryFile {
  name: string;
  /** The bytes, since a log may hold some that are not text. */
  contents: Blob;
  history: ParsedHistory;
  /** The initial value of every key, as the user typed it. Empty: the file's own. */
  initial: string;
  nilMatchesAny: boolean;
}
