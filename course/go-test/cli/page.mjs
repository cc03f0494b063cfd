// The script of the page that `go-test --open` serves.

/** A trace has no disk, state machine, timers or nextIndex. These parts would show defaults for them, or reason from those. */
const UNOBSERVED = [
  'h4:has(+ [data-kept])',
  '[data-kept="memory"] > :not(:first-child)',
  '.drawing[data-name="disk"]',
  '.log-details-toggle',
  '.ask-why',
  '.stalls',
  '[data-do="askWhy"]',
  '[data-do="why-not"]',
];

const WORDS = {
  en: {
    rule: 'Rule: ',
    lesson: 'Lesson on this rule',
    lessons: 'site/learn/',
    /** @type {(count: number, servers: string[]) => string} */
    messages: (count, servers) =>
      `The last ${count === 1 ? 'message' : `${count} messages`}${servers.length > 0 ? ` of ${servers.join(' and ')}` : ''}`,
  },
  zh: {
    rule: '规则：',
    lesson: '相关课程',
    lessons: 'site/learn/zh/',
    /** @type {(count: number, servers: string[]) => string} */
    messages: (count, servers) => `${servers.length > 0 ? `${servers.join(' 和 ')} 收发的` : ''}最后 ${count} 条消息`,
  },
};

const language = navigator.language.startsWith('zh') ? 'zh' : 'en';
const words = WORDS[language];
document.documentElement.lang = language;

const element = /** @type {HTMLElement} */ (document.querySelector('raft-playground'));
const ready = new Promise((resolve) => element.addEventListener('ready', resolve, { once: true }));
const { scenario, moments, display, steps } = await (await fetch('run.json')).json();
const { rule, place, lesson, servers = [], sequenceFromMs } = display.goTest ?? {};

document.title = scenario.title[language];
if (rule) show('#rule', words.rule + rule);
if (place) show('#place', place);
if (lesson) show('#lesson', words.lesson).setAttribute('href', `${words.lessons}${lesson}.html`);
if (display.sequenceMessages?.length > 0) addSequence();
await ready;
adapt();

/** @type {(selector: string, text: string) => HTMLElement} */
function show(selector, textContent) {
  return Object.assign(/** @type {HTMLElement} */ (document.querySelector(selector)), { textContent, hidden: false });
}

function addSequence() {
  const names = servers.map((/** @type {number} */ id) => display.names[id - 1]);
  const title = words.messages(display.sequenceMessages.length, names);
  show('#jump', `${title} ↓`);
  show('h2', title);
  const figure = document.createElement('raft-playground');
  // The diagram has what follows its start.
  const start = `${Math.max(0, sequenceFromMs - 0.002).toFixed(3)}ms`;
  const attributes = { src: 'run.json', show: 'sequence', controls: 'none', start, height: innerHeight - 70 };
  for (const [name, value] of Object.entries(attributes)) figure.setAttribute(name, String(value));
  const section = /** @type {HTMLElement} */ (document.querySelector('#messages'));
  section.append(figure);
  section.hidden = false;
}

function adapt() {
  const root = /** @type {ShadowRoot} */ (element.shadowRoot);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`${UNOBSERVED.join()} { display: none !important }`);
  root.adoptedStyleSheets.push(sheet);
  // The caption's highlight ends when the user steps back, but the entry should stay in view.
  element.setAttribute('highlight', moments[0].highlight?.match(/#\d+/)?.[0] ?? '');

  /** @type {(name: string, detail: unknown) => void} */
  const command = (name, detail) =>
    void root.querySelector('.shell')?.dispatchEvent(new CustomEvent('raft-command', { detail: { name, detail } }));
  /** @type {{ kind: string, server?: number }[]} */
  const events = steps.flatMap((/** @type {{ events?: object[] }} */ step) => step.events ?? []);
  const finding = events.findLastIndex(({ kind }) => kind === 'violated');
  const culprit = events[finding]?.server;
  if (!culprit) return;
  command('select', { kind: 'server', id: culprit });
  // On a phone the tabs are below the cluster, and the explanation would scroll the finding out of view.
  if ((root.querySelector('.side')?.getBoundingClientRect().left ?? 0) < innerWidth / 2) return;
  command('explain', finding);
  /** @type {HTMLElement | null} */ (root.activeElement)?.blur();
}
