// What each surface offers. A surface is a kind of place in which a run is shown.
//
// `shell/choose-surface.ts` decides which one an element is. Views and the store read its offers from
// `store.surface`, and never its name. An author's choices, such as `show` and `allow`, and the abilities of the run
// narrow that further.
//
// A story is a run that was played ahead, so that its captions are known. A baseline design is one that is not Raft. A drawing
// explains one comparison that a server makes, such as that of a vote.

/** The columns of the table. */
const NAMES = [
  // A figure on any page of an author.
  'post',
  // The hidden figure from which the Embed page makes a GIF or a video.
  'film',
  // The figure on the site's first page, which chooses what it teaches.
  'firstPage',
  // A figure with `layout="lesson"`, of Raft or of a baseline design.
  'lesson',
  // The second run of a lesson with `compare`. In other figures, both runs have the same surface.
  'secondRun',
  // An element with `challenge`.
  'challenge',
  // The learner's cluster on the Build page.
  'build',
  // The full application outside the site, and the application of a baseline design.
  'embedded',
  // The application on the page that its own links lead to.
  'site',
] as const;

const X = true;
const _ = false;

// biome-ignore format: the cells are aligned
const OFFERS = {
  // Reading            post    film    firstPage lesson    secondRun challenge build   embedded site
  /** The controls have Back, Next and labels, and stay on one line. */
  hasStepper:          [X,      X,      _,        _,        _,        _,        _,      _,       _],
  /** While an action plays, its caption is already shown, muted and followed by dots. */
  showsComingCaption:  [X,      X,      _,        _,        _,        _,        _,      _,       _],
  /** Pointing at a server, a message, an entry or a name in the caption explains it. */
  explainsOnPointing:  [X,      X,      _,        _,        _,        _,        _,      _,       _],
  /** The controls have a link that opens the run in the Sandbox. */
  linksToSandbox:      [X,      X,      X,        _,        _,        _,        _,      _,       _],
  /** The timeline has the colours of the terms, and marks events. */
  marksEvents:         [_,      _,      X,        X,        X,        X,        X,      X,       X],
  /** The history hides what the story has not reached, and "Run until" stops at its end. */
  staysInStory:        [X,      X,      X,        X,        X,        X,        _,      _,       _],
  /** Screen readers hear events and steps that the user has not asked for. */
  announcesAll:        [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** Screen readers hear the caption that a page's button goes to. Otherwise the page has its own text. */
  announcesGoTo:       [X,      X,      X,        _,        _,        _,        X,      X,       X],

  // Views              post    film    firstPage lesson    secondRun challenge build   embedded site
  /** The style of the cluster view, from `views/ring/style.ts`. */
  ring:                ['post', 'post', 'post',   'lesson', 'lesson', 'lesson', 'full', 'full',  'full'],
  /** The logs are laid out for the whole story (`post`), fit a box (`lesson`), or scroll and have details (`full`). */
  logs:                ['post', 'post', 'post',   'lesson', 'lesson', 'lesson', 'full', 'full',  'full'],
  /** The ring has a legend. Logs that fit a box have one too, and list the requests while the ring is hidden. */
  hasLegend:           [_,      _,      _,        X,        _,        X,        X,      X,       X],
  /** The ring is round, and may draw a partition as islands. */
  hasRoundRing:        [_,      _,      _,        _,        _,        _,        _,      X,       X],
  /** While paused at a caption, the ring shows only the messages that it can be about. */
  thinsMessages:       [X,      X,      X,        X,        X,        _,        _,      _,       _],
  /** The view `rows` is not animated, and has the legend of a picture. */
  paintsRowsAsPicture: [_,      X,      _,        _,        _,        _,        _,      _,       _],
  /** The diagram, the metrics, the drawings and the status have their tools and all their text. */
  hasFullViews:        [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** A drawing that does not fit shrinks, because the figure is also exported as a picture, which cannot scroll. */
  shrinksDrawings:     [X,      X,      X,        _,        _,        _,        _,      _,       _],
  /** The diagram reads the whole story, and its captions choose the viewport. */
  diagramShowsStory:   [X,      X,      X,        _,        X,        _,        _,      _,       _],
  /** The history downloads the consistency checkers, and runs them automatically. */
  checksEachMoment:    [_,      _,      _,        X,        _,        X,        _,      _,       _],
  /** On the site's own pages, the consistency checker checks each answer that a client gets. */
  checksAnswers:       [_,      _,      _,        X,        X,        X,        _,      X,       X],
  /** The Algorithm panel shows source code only on request. */
  foldsSource:         [_,      _,      _,        X,        X,        X,        _,      _,       _],

  // Acting             post    film    firstPage lesson    secondRun challenge build   embedded site
  /** Servers, links and messages have menus, and the Algorithm panel switches rules and debugs steps. */
  canAct:              [_,      _,      _,        X,        _,        X,        X,      X,       X],
  /** A drag makes a partition or edits a link. A challenge offers this only as one of its moves. */
  hasGestures:         [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** What the user selects is marked, and shown in the panels beside the ring. */
  hasInspector:        [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** It is the Sandbox, on the site or in a post: it narrates the user's moves, and Undo covers them. */
  isSandbox:           [_,      _,      _,        _,        _,        _,        _,      X,       X],
  /** The action bar has Heal, and the controls of the scenario lie over the ring. */
  hasActionBar:        [_,      _,      _,        _,        _,        _,        _,      X,       X],
  /** A membership change goes on by itself. Otherwise only its recorded requests are replayed. */
  continuesMembership: [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** A notice says that an action has begun a branch. */
  announcesForks:      [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** A changed run is kept when another replaces it, and a run stays if the next fails to open. */
  keepsEarlierRun:     [_,      _,      _,        _,        _,        _,        X,      X,       X],
  /** The attribute `tour` offers the tour. */
  hasTour:             [_,      _,      _,        _,        _,        _,        _,      X,       X],

  // An application may find its home after it is mounted, so views read the following offers at each use.
  // The site           post    film    firstPage lesson    secondRun challenge build   embedded site
  /** There is no other page around it, so the plain wheel moves the logs, and J is the key of Next change. */
  ownsPage:            [_,      _,      _,        _,        _,        _,        _,      _,       X],
  /** The page is known to serve the debug engine, so the sentence has "Debug this", and `raft.why` may download it. */
  servesDebugEngine:   [_,      _,      X,        _,        _,        _,        _,      _,       X],
} as const satisfies Record<string, { length: (typeof NAMES)['length'] }>;

export type SurfaceName = (typeof NAMES)[number];

/** One column of the table. */
export type Surface = { readonly [Offer in keyof typeof OFFERS]: (typeof OFFERS)[Offer][number] };

const columnAt = (index: number) =>
  Object.fromEntries(Object.entries(OFFERS).map(([offer, cells]) => [offer, cells[index]]));

export const SURFACES = Object.fromEntries(NAMES.map((name, index) => [name, columnAt(index)])) as Record<
  SurfaceName,
  Surface
>;
