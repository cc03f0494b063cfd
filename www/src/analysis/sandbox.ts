import type { Marker } from './index.js';

export const TRAFFIC_CLIENT = 'auto';

/** An action that does not come from Auto traffic. */
export const isUserAction = ({ event, data }: Marker): boolean =>
  event === 'acted' && !('client' in data && data.client === TRAFFIC_CLIENT);

/** The sheets of the toolbar. */
export type Sheet = 'request' | 'membership' | 'logs' | 'network';
