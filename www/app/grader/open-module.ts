// Chooses the file of a WebAssembly module. Where the browser has file handles, it can be read again after a rebuild.

export interface Chosen {
  file: File;
  handle?: FileSystemFileHandle | undefined;
}

/** Parts of the File System Access API, which only Chromium has. */
interface Pickers {
  showOpenFilePicker?(options: object): Promise<FileSystemFileHandle[]>;
  getAsFileSystemHandle?(): Promise<FileSystemHandle | null>;
}

/** Resolves to `null` if the user cancels, or if `input` has taken over, which then reports the file. */
export async function chooseModule(input: HTMLInputElement): Promise<Chosen | null> {
  const types = [{ description: 'WebAssembly', accept: { 'application/wasm': ['.wasm'] } }];
  try {
    const [handle] = (await (window as Pickers).showOpenFilePicker?.({ id: 'raft-module', types })) ?? [];
    if (handle) return { file: await handle.getFile(), handle };
  } catch (error) {
    if ((error as Error).name === 'AbortError') return null;
  }
  input.click();
  return null;
}

/** Must be called during the event. */
export async function dropped({ files: [file], items: [item] }: DataTransfer): Promise<Chosen | null> {
  if (!file) return null;
  // Chromium has `getAsFileSystemHandle` on plain HTTP too, but calling it there crashes the tab.
  if (!isSecureContext || !/\.wasm$/i.test(file.name)) return { file };
  const handle = await (item as Pickers | undefined)?.getAsFileSystemHandle?.().catch(() => null);
  return { file, handle: handle?.kind === 'file' ? (handle as FileSystemFileHandle) : undefined };
}
