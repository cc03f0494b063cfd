// What a client's lane says about a request besides its command and its answer: a tag after the command, and a remark after the answer.

import type { ReadWait } from '../../../analysis/clients/read-wait.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { clientWords } from '../../shared/clients/words.js';
import { wordsOf } from '../strings.js';
import type { RequestFact } from './requests.js';

export interface Remark {
  /** The longest first. */
  texts: string[];
  /** It only explains the tag, so it gets no room of its own. */
  isOptional?: boolean;
}

/** The mode that a read got, or the word for a retry. Empty for any other request. */
export function tagOf({ served, retry }: RequestFact, t: CoreStrings): string {
  const words = clientWords(t);
  return retry ? words.retry : served ? words.service[served.service] : '';
}

/** The tag of an ordinary read gives way before a lane gets a second line. */
export const hasOrdinaryTag = ({ served }: RequestFact): boolean => served?.service === 'readIndex';

export function remarkOf({ operation, served, wait, fate, finding }: RequestFact, t: CoreStrings): Remark {
  const words = wordsOf(t);
  if (wait) return { texts: waitTexts(wait, t) };
  if (fate) return { texts: words.retryFate[fate] };
  if (operation.outcome !== 'ok' || !served || served.service === 'unconfirmed') return { texts: [] };
  const isConfirmed = served.service === 'readIndex' || served.service === 'noLease';
  // A wrong answer is not called confirmed. It is wrong only if a rule is off or a bug is injected, and the confirmation may then be missing.
  if (isConfirmed && finding) return { texts: [] };
  return { texts: [isConfirmed ? words.confirmed : words.askedNoOther], isOptional: true };
}

function waitTexts(wait: ReadWait, t: CoreStrings): string[] {
  const { waitsFor } = wordsOf(t);
  if (wait.type === 'leader') return waitsFor.leader(t.serverName(wait.leader));
  return wait.type === 'entry' ? waitsFor.entry(wait.index) : waitsFor[wait.type];
}
