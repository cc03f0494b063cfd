import type { ExportFormat } from '../../analysis/index.js';

export type ShareCommand =
  | { do: 'link' }
  | { do: 'embed' }
  | { do: 'recording' }
  /** Save what an earlier release stored of a scenario that was being written. */
  | { do: 'draft' }
  /** The recording is being dragged out of the browser. */
  | { do: 'drag'; data: DataTransfer }
  | { do: 'export'; format: ExportFormat };
