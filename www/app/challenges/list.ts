import { html, nothing, type TemplateResult } from 'lit';
import { readText } from '../../src/engine/formats/decode.js';
import type { Language } from '../../src/i18n/index.js';
import { plainText } from '../../src/scenario/lessons/lesson.js';
import { challengeHash, exercisesHash } from './address.js';
import { AttemptList } from './attempt-list.js';
import { resumeHash, unfinishedAttempts } from './attempts.js';
import { EMPTY_INDEX, type Entry, LEVELS, loadIndex, nextOf, type Result, storedResults, tasksOf } from './index.js';
import { STRINGS, type Strings } from './strings.js';
import type { View } from './view.js';

/** Limits a challenge file, because its text goes into the address so that a reload and a link keep it. */
const MAX_FILE_KB = 100;

/** Lists all challenges with the user's progress, links to the exercises, and opens a challenge from a file. */
export class ListView implements View {
  readonly #redraw: () => void;
  #index = EMPTY_INDEX;
  #fileProblem: ((t: Strings) => string) | null = null;
  readonly #attempts: AttemptList;
  readonly #seed = 1 + Math.floor(Math.random() * 99_999);

  constructor(redraw: () => void) {
    this.#redraw = redraw;
    const titleOf = (id: string) =>
      [...this.#index.puzzles, ...tasksOf(this.#index)].find((one) => one.id === id)?.title;
    this.#attempts = new AttemptList(titleOf, redraw);
  }

  async prepare(language: Language): Promise<void> {
    this.#index = await loadIndex(language);
  }

  render(language: Language): { title: string; content: TemplateResult } {
    const t = STRINGS[language];
    const { path, puzzles, core, chapters } = this.#index;
    const results = storedResults();
    const tasks = tasksOf(this.#index);
    const onPath = path.flatMap((stop) => puzzles.filter(({ id }) => id === stop.id));
    const next = nextOf(onPath, results) ?? nextOf(puzzles, results) ?? nextOf(tasks, results);
    const progress = (entries: Entry[]) =>
      html`<small class="progress">${t.progress(entries.filter(({ id }) => results.has(id)).length, entries.length, entries === puzzles ? 'puzzles' : 'tasks')}</small>`;
    const begun = new Set(unfinishedAttempts().map(({ challenge }) => challenge));
    const item = (entry: Entry, note: string) => entryItem(t, entry, note, results.get(entry.id), begun.has(entry.id));
    const content = html`
      <div class="list">
        <header>
          <div>
            <h1 tabindex="-1">${t.heading}</h1>
            <p>${t.intro}</p>
            ${next ? html`<a class="button primary large" href=${resumeHash(next.id)}>${results.size === 0 && !begun.has(next.id) ? t.start : t.resume(next.title)}</a>` : nothing}
          </div>
          <section class="card">
            <h2>${t.exercises}</h2>
            <p>${t.exercisesNote}</p>
            <a class="button large" href=${exercisesHash(this.#seed)}>${t.openExercises}</a>
          </section>
        </header>
        ${this.#attempts.view(language)}
        <section class="puzzles">
          <h2>${t.puzzles} ${progress(puzzles)}</h2>
          ${LEVELS.map(
            (level) => html`
              <h3>${t.levels[level]}</h3>
              <ul>${puzzles.filter((puzzle) => puzzle.level === level).map((puzzle) => item(puzzle, plainText(puzzle.brief)))}</ul>`,
          )}
        </section>
        <section class="tasks">
          <h2>${t.tasks} ${progress(tasks)}</h2>
          <p>${t.tasksNote}</p>
          ${[{ title: t.core, tasks: core }, ...chapters]
            .filter((chapter) => chapter.tasks.length > 0)
            .map(
              (chapter) => html`
                <details>
                  <summary>${chapter.title} ${progress(chapter.tasks)}</summary>
                  <ul>${chapter.tasks.map((task) => item(task, task.lessons[0]?.topic ?? ''))}</ul>
                </details>`,
            )}
        </section>
        <section class="card own">
          <h2>${t.own}</h2>
          <p>${t.ownNote} <a href="docs/challenges.html">${t.howToWrite}</a></p>
          <label class="button large">${t.openFile}<input type="file" accept=".yaml,.yml,.json" @change=${this.#openFile} /></label>
          <p class="problem" role="alert">${this.#fileProblem?.(t)}</p>
        </section>
      </div>`;
    return { title: t.heading, content };
  }

  readonly #openFile = async ({ target }: Event): Promise<void> => {
    const input = target as HTMLInputElement;
    const file = input.files?.[0];
    if (!file) return;
    const isTooLarge = file.size > MAX_FILE_KB * 1000;
    const text = isTooLarge ? null : await readText(file).catch(() => null);
    // Clears the input, so that the same file can be chosen again once it is corrected.
    input.value = '';
    // A line break tells the element that this is neither an id nor a URL.
    if (text !== null) return location.assign(challengeHash(text.includes('\n') ? text : `${text}\n`));
    this.#fileProblem = (t) => (isTooLarge ? t.fileTooLarge(file.name, MAX_FILE_KB) : t.fileUnreadable(file.name));
    this.#redraw();
  };
}

const entryItem = (
  t: Strings,
  { id, title }: Entry,
  note: string,
  result: Result | undefined,
  isBegun: boolean,
): TemplateResult => html`
  <li>
    <a href=${challengeHash(id)} data-challenge=${id} data-result=${result ?? nothing}>
      <b>${title}</b>
      ${result ? html`<i>${t.results[result]}</i>` : nothing}
      ${isBegun && !result ? html`<small>${t.unfinished}</small>` : nothing}
      <span>${note}</span>
    </a>
  </li>`;
