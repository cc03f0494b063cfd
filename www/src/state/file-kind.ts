export const TRACE_FORMAT = 'raft-playground-trace';

export type FileKind = 'recording' | 'scenario' | 'trace';

/** What is in a file, or why it cannot be opened. */
export type Finding = { is: FileKind | 'foreign' | 'emptyFile' | 'unreadable' } | { is: 'notJson'; why: string };

/** Reads all of a file to find out what it is. */
export async function examine(file: Blob): Promise<Finding> {
  const text = await file.text().catch(() => null);
  if (text === null) return { is: 'unreadable' };
  if (text.trim() === '') return { is: 'emptyFile' };
  try {
    return { is: kindOf(JSON.parse(text)) ?? 'foreign' };
  } catch (error) {
    return { is: 'notJson', why: (error as Error).message };
  }
}

/** What a JSON document is, by what each of them cannot do without; `null`: something else. */
export function kindOf(document: unknown): FileKind | null {
  if (typeof document !== 'object' || document === null) return null;
  const { format, branches, scenario, script, cluster, title } = document as Record<string, unknown>;
  if (format === TRACE_FORMAT) return 'trace';
  if (Array.isArray(branches) && typeof scenario === 'object') return 'recording';
  if (Array.isArray(script) || (typeof cluster === 'object' && typeof title === 'object')) return 'scenario';
  return null;
}
