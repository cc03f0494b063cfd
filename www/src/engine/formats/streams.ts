import { readText } from '../../util/decode.js';

/** A file so many bytes at a time, with a turn for the page after each piece. */
export function piecesOf(file: Blob, bytes = 256 << 10): ReadableStream<Uint8Array<ArrayBuffer>> {
  let from = 0;
  const pull = async (stream: ReadableStreamDefaultController) => {
    if (from >= file.size) return stream.close();
    stream.enqueue(new Uint8Array(await file.slice(from, from + bytes).arrayBuffer()));
    from += bytes;
  };
  return new ReadableStream({ pull }, { highWaterMark: 0 });
}

/** What a file says. Unlike `readText`, it does not decode megabytes of UTF-8 at once. */
export async function textOf(file: Blob): Promise<string> {
  let text = '';
  const append = (part: string) => {
    text += part;
  };
  const isUtf8 = await piecesOf(file)
    .pipeThrough(new TextDecoderStream('utf-8', { fatal: true }))
    .pipeTo(new WritableStream({ write: append }))
    .then(
      // UTF-16 without a byte order mark can be valid UTF-8.
      () => !text.slice(0, 2).includes('\0'),
      () => false,
    );
  return isUtf8 ? text : readText(file);
}
