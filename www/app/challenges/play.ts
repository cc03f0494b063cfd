import { html, nothing, render, type TemplateResult } from 'lit';
import '../../src/raft-playground.js';
import { decodeMoves } from '../../../course/challenges/link.js';
import type { Language } from '../../src/i18n/index.js';
import type { PlaygroundEvents } from '../../src/store/runs/run-monitor.js';
import { describeAge } from '../age.js';
import { learnUrl } from '../learn-url.js';
import { hideNoteOnError } from '../loading-note.js';
import { finished, finishedAll, markFinished } from '../progress.js';
import { ItemWriter } from '../stored-list.js';
import { FIRST_ROWS } from '../work-list.js';
import { challengeHash, type Place } from './address.js';
import { attempts, endAttempts, unfinishedAttempts } from './attempts.js';
import { openedHints, storeOpenedHints } from './hints.js';
import { EMPTY_INDEX, type Entry, loadIndex, nextOf, type Stop, storedResults, tasksOf } from './index.js';
import { STRINGS } from './strings.js';
import type { View } from './view.js';

type ChallengeChange = PlaygroundEvents['challengechange'];
type Link = { href: string; text: string };

/** Shows one challenge in the element, below a navigation row. Writes each move to the address and to the stored attempt. */
export class PlayView implements View {
  readonly #element = document.createElement('raft-playground');
  readonly #challenge: string;
  readonly #beat: string;
  readonly #redraw: () => void;
  readonly #writer = new ItemWriter(attempts);
  #index = EMPTY_INDEX;
  #moves: string;
  /** The number of moves that were there when the stored attempt began, such as those of a link or of a solution. */
  #inherited = 0;
  #isSolved = false;

  constructor({ challenge, moves, beat }: Extract<Place, { view: 'play' }>, redraw: () => void) {
    this.#beat = beat;
    this.#challenge = challenge;
    this.#redraw = redraw;
    this.#moves = moves;
    this.#writer.open((attempt) => attempt.challenge === challenge && attempt.moves === moves);
    this.#element.setAttribute('challenge', challenge);
    this.#element.setAttribute('moves', moves);
    this.#element.setAttribute('hints', String(openedHints(challenge)));
    this.#element.setAttribute('loading', 'eager');
    this.#element.toggleAttribute('data-site', true);
    hideNoteOnError(this.#element);
    this.#element.addEventListener('challengechange', (event) =>
      this.#onChange((event as CustomEvent<ChallengeChange>).detail),
    );
  }

  async prepare(language: Language): Promise<void> {
    this.#index = await loadIndex(language);
  }

  render(language: Language): { title: string; content: TemplateResult } {
    const t = STRINGS[language];
    const { path, puzzles } = this.#index;
    const puzzle = puzzles.find(({ id }) => id === this.#challenge);
    const entries = puzzle ? puzzles : tasksOf(this.#index);
    const entry = entries.find(({ id }) => id === this.#challenge);
    // A core lesson's task has the place of its lesson.
    const place = path.findIndex(({ id }) => this.#challenge === id || this.#challenge === `task-${id}`);
    const next = entry && (place < 0 ? nextLink(entries, entry, language) : linkToStop(path[place + 1], language));
    const named = puzzle?.secret && !this.#isSolved ? [] : (entry?.lessons ?? []);
    const lessons = named.map(
      ({ id, topic }, i) => html`${i > 0 ? ' ·' : ''} <a href=${learnUrl(id, language)}>${topic}</a>`,
    );
    const title = entry?.title ?? t.heading;
    this.#element.dataset.untaught = path[place]?.untaught ?? '';
    if (this.#element.lang !== document.documentElement.lang) this.#element.lang = document.documentElement.lang;
    render(
      html`<p class="loading-note">${t.loading}</p>
        ${next ? html`<a slot="next" class="button primary" href=${next.href}>${next.text}</a>` : nothing}`,
      this.#element,
    );
    const content = html`
      <div class="play">
        <h1 class="unseen" tabindex="-1">${title}</h1>
        <nav aria-label=${t.place}>
          <a class="all" href="#">${t.all}</a>
          ${place < 0 ? nothing : html`<span class="on-path">${t.placeOnPath(place + 1, path.length)} ${pathProgress(path, t.finishedOfPath)}</span>`}
          ${puzzle ? html`<span class="level">${t.levels[puzzle.level]}</span>` : nothing}
          ${lessons.length > 0 ? html`<span class="lessons">${puzzle ? t.goesWith : t.taskOf}${lessons}</span>` : nothing}
          ${this.#moves === '' ? this.#offer(language) : nothing}
          ${this.#writer.hasFailed ? html`<span class="not-saved" role="alert">${t.notSaved}</span>` : nothing}
          ${next && !this.#isSolved ? html`<a class="next" href=${next.href}>${t.skip}</a>` : nothing}
        </nav>
        ${this.#element}
      </div>`;
    return { title, content };
  }

  /** Links to the newest unfinished attempts at this challenge. The list of challenges has them all. */
  #offer(language: Language): TemplateResult | typeof nothing {
    const t = STRINGS[language];
    const links = unfinishedAttempts()
      .filter(({ challenge }) => challenge === this.#challenge)
      .slice(0, FIRST_ROWS)
      .map(
        ({ moves, count, at }) =>
          html` <a href=${challengeHash(this.#challenge, moves, this.#beat)}>${t.moveCount(count)} · ${describeAge(at, language)}</a>`,
      );
    if (links.length === 0) return nothing;
    return html`<span class="attempts" role="group" aria-label=${t.attempts}>${t.continueAttempt(links.length)}${links}</span>`;
  }

  #store(moves: string, isSolved: boolean): void {
    if (moves === '') this.#writer.open();
    else if (isSolved) {
      this.#writer.remove();
      endAttempts(this.#challenge);
    } else {
      const count = decodeMoves(moves).length;
      if (!this.#writer.work) this.#inherited = count - 1;
      this.#writer.save({ challenge: this.#challenge, moves, count });
    }
  }

  /** Undo shortens the stored attempt, and deletes it with its first move. It never begins one. */
  #shorten(moves: string): void {
    const { work } = this.#writer;
    const count = decodeMoves(moves).length;
    if (!work || count <= this.#inherited) this.#writer.remove();
    else this.#writer.save({ challenge: this.#challenge, moves, count, ...(work.isEnded && { isEnded: true }) });
  }

  #onChange({ moves, hints, solved, helped, replayed, undone }: ChallengeChange): void {
    if (!this.#element.isConnected) return;
    if (!replayed) history.replaceState(null, '', challengeHash(this.#challenge, moves, this.#beat));
    if (undone) this.#shorten(moves);
    else if (!replayed && moves !== this.#moves) this.#store(moves, solved);
    this.#moves = moves;
    if (hints > 0) storeOpenedHints(this.#challenge, solved && !replayed ? 0 : hints);
    const isBuiltIn = [...this.#index.puzzles, ...tasksOf(this.#index)].some(({ id }) => id === this.#challenge);
    // Help counts until the challenge is solved, also in another attempt.
    if (helped && isBuiltIn) markFinished(this.#challenge, 'revealedChallenges');
    const hadHelp = helped || finished('revealedChallenges').has(this.#challenge);
    // Replayed moves do not mark the challenge as solved, because the moves of a link may be somebody else's.
    if (solved && isBuiltIn && !replayed) markFinished(this.#challenge, hadHelp ? 'helpedChallenges' : 'challenges');
    this.#isSolved = solved;
    this.#redraw();
  }
}

function pathProgress(path: Stop[], label: string): TemplateResult {
  const done = finishedAll();
  return html`<progress max=${path.length} value=${path.filter(({ id }) => done.has(id)).length} aria-label=${label}></progress>`;
}

/** After the last stop of the path comes the list of the other challenges. */
function linkToStop(stop: Stop | undefined, language: Language): Link {
  const t = STRINGS[language];
  if (!stop) return { href: '#', text: t.morePuzzles };
  return stop.kind === 'lesson'
    ? { href: learnUrl(stop.id, language), text: t.nextLesson }
    : { href: challengeHash(stop.id), text: t.nextPuzzle };
}

/**
 * The link to what comes next off the path. A user who takes the lessons in order goes from a task to the next lesson, and any other to the
 * next unsolved challenge.
 */
function nextLink(entries: Entry[], entry: Entry, language: Language): Link | undefined {
  const t = STRINGS[language];
  const following = entries[entries.indexOf(entry) + 1];
  const [own, next] = [entry, following].map((task) => /^task-(.+)/.exec(task?.id ?? '')?.[1]);
  const read = finished('lessons');
  if (own && next && read.has(own) && !read.has(next)) return { href: learnUrl(next, language), text: t.nextLesson };
  const challenge = nextOf(entries, storedResults(), entry.id) ?? following;
  return challenge && { href: challengeHash(challenge.id), text: t.next };
}
