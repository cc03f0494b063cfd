// What lets the Embed page reopen a figure's HTML file. This is stored data: see docs/compatibility.md.

const VERSION = 1;
export const MAX_BYTES = 16 * 1024 * 1024;

export type FileProblem =
  | 'notOurs'
  | 'cutShort'
  | 'tooLarge'
  | 'newer'
  | 'unreadable'
  | 'severalFiles'
  | 'missingParts'
  | 'outdatedParts'
  | 'otherFile'
  | 'notFigure';

export class FigureFileError extends Error {
  readonly problem: FileProblem;

  constructor(problem: FileProblem, options?: ErrorOptions) {
    super(problem, options);
    this.problem = problem;
  }
}

/** `address` is the Embed page's hash. It is percent-encoded once more, so that reading it needs no HTML parser. */
export const sourceTags = (address: string): string => `<meta name="raft-playground-file" content="${VERSION}">
<meta name="raft-playground-edit" content="${encodeURIComponent(address)}">`;

/**
 * The Embed page's hash in a file. The file is only searched as text.
 *
 * @throws {FigureFileError}
 */
export async function addressIn(file: Blob): Promise<string> {
  if (file.size > MAX_BYTES) throw new FigureFileError('tooLarge');
  const text = await file.text().catch((cause) => {
    throw new FigureFileError('unreadable', { cause });
  });
  // A site's formatter or minifier may have broken the line, or removed the quotes.
  const meta = (name: string) =>
    new RegExp(`<meta\\s+name="?raft-playground-${name}"?\\s+content="?([^"\\s>]*)`).exec(text)?.[1];
  const version = meta('file');
  if (version === undefined) throw new FigureFileError('notOurs');
  if (Number(version) > VERSION) throw new FigureFileError('newer');
  const address = meta('edit');
  if (!address?.startsWith('%23') || !text.includes('</html>')) throw new FigureFileError('cutShort');
  try {
    return decodeURIComponent(address);
  } catch (cause) {
    throw new FigureFileError('cutShort', { cause });
  }
}
