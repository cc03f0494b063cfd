/** Whether this is the title that a run gets if its author writes none, such as "3 servers". */
export const isDefaultTitle = ({ en, zh }: { en?: string; zh?: string | null }): boolean =>
  /^(\d+) servers \1 个节点$/.test(`${en} ${zh}`);
