// A warning about given logs that the engine's parser does not give.

import type * as glue from '../../generated/workshop-glue.js';

/** `mixedTerms`: a row of a table has both cells such as `T3` and plain numbers, so `T3` may be the server's current term. */
export type LogsWarningReason = glue.LogsWarningReason | 'mixedTerms';
export type LogsWarning = Omit<glue.LogsWarning, 'reason'> & { reason: LogsWarningReason };
export type LogsAnalysis = Omit<glue.LogsAnalysis, 'warnings'> & { warnings: LogsWarning[] };

export function withMixedTerms(analysis: glue.LogsAnalysis, input: string): LogsAnalysis {
  const rows = input.normalize('NFKC').split(/\r\n?|\n/);
  const mixed = analysis.lines.filter(({ line, kind }) => {
    // The first cell is a name or an index.
    const [, ...cells] = (rows[line - 1] ?? '')
      .replace(/\s(#|\/\/).*/, '')
      .split(/[,;|\t]/)
      .flatMap((cell) => cell.replaceAll('"', '').trim() || []);
    return (
      kind === 'server' && [/^(t|term|任期) ?\d+$/i, /^\d+$/].every((form) => cells.some((cell) => form.test(cell)))
    );
  });
  const added = mixed.map(({ line, text }): LogsWarning => ({ line, reason: 'mixedTerms', text }));
  return { ...analysis, warnings: [...analysis.warnings, ...added].sort((a, b) => a.line - b.line) };
}
