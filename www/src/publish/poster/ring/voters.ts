// The voter table below the ring of a poster or a picture.

import type { ClusterMembership } from '../../../model/cluster/membership.js';
import { reveals } from '../../../model/figure/highlight.js';
import { voterFacts } from '../../../panels/stage/voters/facts.js';
import { voterGroups } from '../../../panels/stage/voters/room.js';
import { drawVoterTable } from '../../../panels/stage/voters/table.js';
import { measure } from '../../../ui/graphics/text.js';
import { type Block, EMPTY } from '../blocks.js';
import { LIGHT } from '../colours.js';
import type { Scene } from '../view.js';

export function drawVoters({ run, t, highlight, room }: Scene, membership: ClusterMembership, width: number): Block {
  const frame = run.frame();
  const groups = voterGroups(frame, membership, reveals(highlight, 'configuration'), Boolean(room?.table));
  if (groups.length === 0) return EMPTY;
  const style = { t, palette: LIGHT, measure, servers: frame.header.servers };
  return drawVoterTable(voterFacts(run, membership, groups), width, style);
}
