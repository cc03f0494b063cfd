/** The words of index.html, by the name in `data-t` or `data-t-label`. The page has them too, for its first paint. */
export const en = {
  title: 'Raft playground',
  skip: 'Skip to the content',
  lesson: 'Lesson',
  experiment: 'Cluster or experiment',
  otherRun: 'Another run',
  recent: 'Recent runs…',
  recentMissing: 'The list of recent runs could not be loaded. Reload the page to try again.',
  three: '3-server cluster',
  five: '5-server cluster',
  seven: '7-server cluster',
  nine: '9-server cluster',
  missing: 'This experiment could not be loaded. Choose another one, or reload the page.',
  unknown: 'This address does not name a page or a run, so the current run is kept.',
};
