import type { Failure } from '../../engine/error.js';

const LINE = /^line (\d+): /;

/**
 * The failure of a text as one of the file that holds it, in the form `post.md:12: …`. `fence` is the line before the text.
 * A failure that names no line is put there.
 */
export function inFile(failure: Failure, file: string | undefined, fence = 0): Failure {
  const line = fence + Number(LINE.exec(failure.message)?.[1] ?? 0) || undefined;
  const place = file === undefined ? `line ${line}` : [file, line].filter(Boolean).join(':');
  return {
    ...failure,
    message: `${place}: ${failure.message.replace(LINE, '')}`,
    details: { ...Object(failure.details), file, line },
  };
}

/** A warning as a failure, with its line in `details`. */
export const warningFailure = (message: string): Failure => ({
  code: '',
  message,
  details: { line: Number(LINE.exec(message)?.[1]) || undefined },
});

/** The same failure without its line, for a view that shows it at that line. */
export const withoutLine = (failure: Failure): Failure => ({
  ...failure,
  message: failure.message.replace(LINE, ''),
  details: { ...Object(failure.details), line: undefined },
});
