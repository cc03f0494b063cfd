import type { Language } from '../src/i18n/index.js';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

const JUST_NOW: Record<Language, string> = { en: 'just now', zh: '刚刚' };

/** Whether a stored value is a time that `Date` can represent. */
export const isTime = (at: unknown): at is number => typeof at === 'number' && !Number.isNaN(new Date(at).getTime());

/** How long ago something was stored, such as "5 minutes ago" or "yesterday". Days are those of the user's calendar. */
export function describeAge(at: number, language: Language, now: number = Date.now()): string {
  const format = new Intl.RelativeTimeFormat(language, { numeric: 'auto' });
  const elapsed = now - at;
  if (elapsed < MINUTE_MS) return JUST_NOW[language];
  if (elapsed < HOUR_MS) return format.format(-Math.floor(elapsed / MINUTE_MS), 'minute');
  // Rounded, because a change of the clocks makes a day shorter or longer.
  const days = Math.round((startOfDay(now) - startOfDay(at)) / DAY_MS);
  return days === 0 ? format.format(-Math.floor(elapsed / HOUR_MS), 'hour') : format.format(-days, 'day');
}

const startOfDay = (time: number): number => new Date(time).setHours(0, 0, 0, 0);
