// The script of the page that `preview` serves.

/** @typedef {import('../www/src/publish/bake/index.js').PreviewSection} PreviewSection */
/** @typedef {HTMLElement & { moments: { text: string }[], goTo(caption: number): Promise<boolean> }} Figure */
/**
 * Where a figure is. `number` is 0 before the first caption, and `opening` has the options that choose the first moment.
 *
 * @typedef {{ captions: string[], number: number, opening: string }} Position
 */
/** @typedef {{ html: string, element: HTMLElement, heading: HTMLElement, notes: HTMLElement, position?: Position | undefined }} Shown */

const POLL_MS = 200;

const main = /** @type {HTMLElement} */ (document.querySelector('main'));
const status = /** @type {HTMLElement} */ (document.querySelector('output'));
/** @type {Shown[]} */
let shown = [];
let version = '';

async function poll() {
  try {
    const reply = await (await fetch(`figures.json?${version}`)).json();
    if (reply.version !== version) {
      document.title = `${reply.file} – preview`;
      document.documentElement.style.colorScheme = reply.theme ?? '';
      show(reply.sections);
    }
    version = reply.version;
    status.textContent = '';
  } catch {
    status.textContent ||= 'The preview has stopped. Run the command again to see your edits.';
  }
  setTimeout(poll, POLL_MS);
}

/**
 * An unchanged figure stays in the page, so it keeps its moment. An edited one takes over the position of the one that it replaces.
 *
 * @param {PreviewSection[]} sections
 */
function show(sections) {
  const unused = new Set(shown);
  const unchanged = sections.map(({ html }) => {
    const section = [...unused].find((one) => one.html === html);
    if (section) unused.delete(section);
    return section;
  });
  // If blocks were also added or removed, it is not known which one replaces which.
  const replaced = sections.length === shown.length ? [...unused] : [];
  shown = sections.map(({ place, html, problems }, at) => {
    const section = unchanged[at] ?? create(html, replaced.shift()?.position);
    section.heading.textContent = place;
    section.notes.textContent = problems.join('\n');
    return section;
  });
  const { scrollY } = window;
  for (const { element } of unused) element.remove();
  for (const [at, { element }] of shown.entries()) {
    if (main.children[at] !== element) main.insertBefore(element, main.children[at] ?? null);
  }
  window.scrollTo({ top: scrollY });
}

/**
 * @param {string} html
 * @param {Position | undefined} earlier A section without a figure keeps it until the mistake is corrected.
 * @returns {Shown}
 */
function create(html, earlier) {
  const element = document.createElement('section');
  const heading = document.createElement('h2');
  const notes = document.createElement('pre');
  notes.role = 'alert';
  element.innerHTML = html;
  element.prepend(heading, notes);
  /** @type {Shown} */
  const section = { html, element, heading, notes, position: earlier };
  const figure = /** @type {Figure | null} */ (element.querySelector('raft-playground'));
  if (figure) trackPosition(figure, section);
  return section;
}

/**
 * Moves a figure to the section's position once it is ready, and then keeps that position up to date.
 *
 * @param {Figure} figure
 * @param {Shown} section
 */
function trackPosition(figure, section) {
  /** @type {Position} */
  const position = {
    captions: [],
    number: 0,
    opening: ['start', 'end', 'rest'].map((name) => figure.getAttribute(name)).join(),
  };
  figure.addEventListener('momentchange', (event) => {
    position.number = /** @type {CustomEvent} */ (event).detail.number;
  });
  const restore = async () => {
    const earlier = section.position;
    position.captions = figure.moments.map(({ text }) => text);
    const number = earlier?.opening === position.opening ? captionAfterEdit(earlier, position.captions) : 0;
    if (number > 0) await figure.goTo(number);
    section.position = position;
  };
  figure.addEventListener('ready', restore, { once: true });
}

/**
 * The number of the caption that was written or changed. If there is none, it is the one that was shown.
 *
 * @param {Position} earlier
 * @param {string[]} captions
 */
function captionAfterEdit(earlier, captions) {
  const edited = captions.flatMap((text, at) => (earlier.captions.includes(text) ? [] : at + 1));
  if (edited.length > 0) return edited.find((number) => number === earlier.number) ?? edited[0] ?? 0;
  const text = earlier.captions[earlier.number - 1] ?? '';
  if (captions[earlier.number - 1] === text) return earlier.number;
  return captions.indexOf(text) + 1 || Math.min(earlier.number, captions.length);
}

void poll();
