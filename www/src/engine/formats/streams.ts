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
