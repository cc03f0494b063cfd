/** A mark, such as a vowel sign of Hindi, belongs to the letter before it. */
const WORD = /(?:\p{L}\p{M}*|\p{N})(?:[._-]*(?:\p{L}\p{M}*|\p{N}))*/gu;
/** What stands inside a word without dividing it. */
const SILENT = /['’\p{Default_Ignorable_Code_Point}]/gu;
/** Windows has no files of these names, whatever their extension. */
const DEVICE = /^(con|prn|aux|nul|com\d|lpt\d)(?=\.|$)/i;
const MAX_CHARACTERS = 80;
/** File systems allow 255, with the ending. */
const MAX_BYTES = 200;

/** The file name of a run, from its id or title. The name tells when the run is not Raft as published. */
export function fileName(id: string, isModified: boolean, ending: string): string {
  const words = id.normalize().replace(SILENT, '').match(WORD) ?? ['run'];
  const whole = [...words.join('-')].slice(0, MAX_CHARACTERS).join('');
  const { read } = new TextEncoder().encodeInto(whole, new Uint8Array(MAX_BYTES));
  const name = whole
    .slice(0, read)
    .replace(/[._-]+$/, '')
    .replace(DEVICE, '$1-run');
  return `${name}${isModified ? '.modified-raft' : ''}.${ending}`;
}
