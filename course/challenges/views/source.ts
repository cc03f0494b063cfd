import { readText } from '../../../www/src/engine/formats/decode.js';
import { closestName } from '../../../www/src/engine/spelling.js';
import { pageError } from '../../../www/src/scenario/reasons.js';
import { loadModule } from '../../../www/src/store/failure.js';
import { download } from '../../../www/src/store/sources/download.js';
import { type Challenge, checkedChallenge } from '../index.js';

const isText = (name: string): boolean => /\n|^\s*\{/.test(name);

/** Opens what the attribute `challenge` holds: an id, a URL, or the text of a file. */
export async function loadChallenge(name: string): Promise<Challenge> {
  if (isText(name) || /[./:]/.test(name)) {
    const [{ readChallenge }, text] = await Promise.all([
      loadModule(import('../read.js')),
      isText(name) ? name : download(name, readText),
    ]);
    return readChallenge(text);
  }
  const { challengeData, challengeIds } = await loadModule(import('../built-in-challenges.js'));
  const data = await challengeData(name);
  if (data) return checkedChallenge(data);
  const suggestion = closestName(name, challengeIds());
  throw pageError('noSuchChallenge', { name }, { name, suggestion });
}

const inAddress = (key: string): string | null => new URLSearchParams(location.hash.slice(1)).get(key);

/** What a link calls a challenge: its id or URL, as in the attribute. A text goes by its id, unless it came from the address. */
export function linkName(name: string, { id }: Challenge): string {
  if (!isText(name)) return name;
  const text = inAddress('challenge');
  return text?.trim() === name.trim() ? text : id;
}

/** This page, with a hash that names the challenge and has either its moves or a score to beat. */
function addressOf(name: string, key: 'moves' | 'beat', value: string): string {
  const url = new URL(location.href);
  const kept = new URLSearchParams(url.hash.includes('=') ? url.hash.slice(1) : '');
  kept.set('challenge', name);
  kept.delete(key === 'moves' ? 'beat' : 'moves');
  kept.set(key, value);
  url.hash = String(kept);
  return url.href;
}

export const linkTo = (name: string, moves: string): string => addressOf(name, 'moves', moves);
export const invitationTo = (name: string, score: number): string => addressOf(name, 'beat', String(score));

const linked = (name: string, key: string): string | null => (inAddress('challenge') === name ? inAddress(key) : null);

/** The moves in the page's address, if it is a link to this challenge. */
export const linkedMoves = (name: string): string | null => linked(name, 'moves');

/** The score in the page's address, if it is an invitation to this challenge. Nothing proves that anybody has reached it. */
export function linkedScore(name: string): number | null {
  const text = linked(name, 'beat') ?? '';
  return /^[1-9]\d{0,2}$/.test(text) ? Number(text) : null;
}
