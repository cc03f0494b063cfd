import type { ParsedHistory } from '../../workshop.js';

/** A client history from a file, shown in place of the run's own. */
export interface HistoryFile {
  name: string;
  text: string;
  history: ParsedHistory;
  /** The initial value of every key, as the user typed it. Empty: the file's own. */
  initial: string;
  nilMatchesAny: boolean;
}
