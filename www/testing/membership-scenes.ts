// Short texts with each role in each kind of membership. `; ` separates their lines.

export const JOINT_CANDIDATE =
  'servers 3; elect S1; change S3 S4 S5 nowait; wait for replication; partition S1 S2 | S3 S4 S5; timeout S3; wait 100ms';
export const TWO_LEADERS =
  'servers 3; elect S1; add S4 as learner; add S5 as learner; partition S1 S4 S5 | S2 S3; change S1 S4 S5 nowait; wait 100ms; elect S2';
export const SPLIT_BRAIN = `rule joint-consensus off; ${TWO_LEADERS.replace('change S1 S4 S5', 'change S1 S2 S3 S4 S5')}`;
export const REMOVED_CANDIDATE = 'servers 4; elect S1; remove S4; isolate S4; timeout S4; wait 20ms';

export const MEMBERSHIP_SCENES = [
  'servers 3; elect S1; snapshot S1; add S4',
  JOINT_CANDIDATE,
  TWO_LEADERS,
  SPLIT_BRAIN,
  REMOVED_CANDIDATE,
  'servers 3; elect S1; isolate S1; remove S3 nowait; wait 100ms',
  'servers 4; elect S1; demote S4',
  'servers 3; elect S1; demote S1 nowait',
  'servers 3; elect S1; remove S1 nowait',
  'servers 4; elect S1; remove S4',
  'servers 4; elect S1; remove S4; crash S4',
  'servers 3; elect S1; add S4 as learner; crash S4',
  'servers 3; elect S1; add S4 as learner; pause S4',
  'servers 3; elect S1; write x = 1; add S4 as learner nowait',
];

export const textOf = (scene: string): string => `${scene.replaceAll('; ', '\n')}\n> End.`;
