export const PAPER = 'https://raft.github.io/raft.pdf';
export const DISSERTATION = 'https://web.stanford.edu/~ouster/cgi-bin/papers/OngaroPhD.pdf';

/** The page of the paper on which a section begins. */
const PAGES: Record<string, number | undefined> = {
  '§5.1': 5,
  '§5.2': 5,
  '§5.3': 6,
  '§5.4.1': 8,
  '§5.4.2': 8,
  '§6': 10,
  '§7': 11,
  '§8': 13,
};

/** The address of a section such as `§5.3` or `dissertation §9.6`. */
export function sectionUrl(section: string): string {
  if (section.startsWith('dissertation')) return DISSERTATION;
  return PAGES[section] ? `${PAPER}#page=${PAGES[section]}` : PAPER;
}
