import { fromBase64, toBase64Url } from '../../util/base64.js';
import { MAX_JSON } from '../arguments.js';
import { RaftError } from '../error.js';
import { engineError } from '../reasons.js';
import { piecesOf } from './streams.js';
import type { Packed } from './transcript.js';

/**
 * A run in the hash of a URL: `#v1:` and the gzipped recording in base64url, which includes the current step. It never leaves
 * the browser. The CRC-32 of gzip is the link's checksum. Links in raw deflate, which has none, open too.
 * What follows an `&` is for whoever shows the run, such as `select=S3`.
 */
const PREFIX = '#v1:';
/** Longest hash that is opened. */
export const MAX_HASH = 1_000_000;

/** The first byte of gzip. In raw deflate it would start a block of a reserved type, so the two cannot be confused. */
export const GZIP_MAGIC = 0x1f;

/** What is unpacked at once. */
const PACKED_BYTES = 16 << 10;

export const encodeLink = async (recording: Packed): Promise<string> => PREFIX + toBase64Url(await gzip(recording));

export async function gzip(content: BlobPart): Promise<Uint8Array> {
  const zipped = piecesOf(new Blob([content])).pipeThrough(new CompressionStream('gzip'));
  return new Uint8Array(await new Response(zipped).arrayBuffer());
}

export async function decodeLink(hash: string): Promise<string> {
  const body = hash.startsWith('#') ? hash : `#${hash}`;
  if (!body.startsWith(PREFIX)) {
    throw engineError('linkVersion', { prefix: PREFIX });
  }
  const [run = ''] = body.split('&', 1);
  if (body.length > MAX_HASH) throw engineError('linkTooLong', {});
  try {
    const packed = fromBase64(run.slice(PREFIX.length));
    if (packed[0] === GZIP_MAGIC) return await unpack(new Blob([packed]), 'gzip');
    const recording = await unpack(new Blob([packed]), 'deflate-raw');
    // A gzip link whose first byte is damaged may inflate to a few stray characters.
    if (!recording.startsWith('{')) throw new Error('not a recording');
    return recording;
  } catch (cause) {
    if (cause instanceof RaftError) throw cause;
    throw engineError('linkDamaged', {});
  }
}

export async function unpack(packed: Blob, format: CompressionFormat): Promise<string> {
  let text = '';
  const write = (part: string) => {
    text += part;
    // A few bytes can inflate to gigabytes; a link is never worth that.
    if (text.length > MAX_JSON) throw engineError('linkTooLarge', {});
  };
  await piecesOf(packed, PACKED_BYTES)
    .pipeThrough(new DecompressionStream(format))
    .pipeThrough(new TextDecoderStream('utf-8', { fatal: true }))
    .pipeTo(new WritableStream({ write }));
  return text;
}
