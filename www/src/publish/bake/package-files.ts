// Chooses the files of the package that figures need, for `bake` and for the Embed page's HTML file.

/** A baked-files.json: the files of each part. */
export type PartList = Record<string, string[]>;

export interface ChosenFiles {
  /** In dist/: that of the light script if it has all the parts. */
  folder: 'light/' | '';
  /** Relative to the folder. */
  names: string[];
  /** The files of one part, without those that it loads on demand. */
  filesOf(part: string): string[];
}

export function chooseFiles(parts: string[], { light, whole }: { light: PartList; whole: PartList }): ChosenFiles {
  const isLight = parts.every((part) => part in light);
  const list = isLight ? light : whole;
  const filesOf = (part: string) => [...(list[part] ?? []), ...(part === 'play' ? ['raft_wasm_bg.wasm'] : [])];
  const names = new Set(parts.flatMap((part) => [...filesOf(part), ...filesOf(`on-demand:${part}`)]));
  return { folder: isLight ? 'light/' : '', names: [...names], filesOf };
}
