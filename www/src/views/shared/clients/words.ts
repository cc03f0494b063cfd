// The words for reads, leases, clocks and retries, which the views share.

import type { Service } from '../../../analysis/clients/read-service.js';
import type { CoreStrings } from '../../../i18n/index.js';
import { languageIn } from '../../../util/language.js';

const en = {
  service: {
    readIndex: 'ReadIndex',
    lease: 'lease',
    local: 'local',
    session: 'session',
    noLease: 'no lease',
    unconfirmed: 'unconfirmed',
  } satisfies Record<Service, string>,
  lease: 'lease',
  leaseEnds: 'lease ends',
  clockRate: (server: string, percent: number): string => `${server}'s clock at ${percent}% speed`,
  /** Beside a server, which it therefore does not name. */
  clock: (percent: number): string => `clock at ${percent}%`,
  retry: 'retry',
  sameRequest: 'same request',
};

export type ClientWords = typeof en;

const zh: ClientWords = {
  service: {
    readIndex: 'ReadIndex',
    lease: '租约读',
    local: '本地读',
    session: '会话读',
    noLease: '无租约',
    unconfirmed: '未经确认',
  },
  lease: '租约',
  leaseEnds: '租约结束',
  clockRate: (server, percent) => `${server} 时钟速率 ${percent}%`,
  clock: (percent) => `时钟速率 ${percent}%`,
  retry: '重试',
  sameRequest: '同一请求',
};

export const clientWords = (t: CoreStrings): ClientWords => ({ en, zh })[languageIn(t.tag)];
