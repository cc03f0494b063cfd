import type { ExportFormat } from '../../analysis/index.js';

export type ShareCommand =
  | { do: 'link' }
  | { do: 'embed' }
  | { do: 'recording' }
  /** The recording is being dragged out of the browser. */
  | { do: 'drag'; data: DataTransfer }
  | { do: 'export'; format: ExportFormat };
