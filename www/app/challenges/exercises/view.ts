import { html, nothing, type TemplateResult } from 'lit';
import {
  type Exercise,
  exerciseSet,
  MAX_SEED,
  parseSeed,
  type Question,
  VERSIONS,
  type Version,
} from '../../../../course/challenges/exercises/exercises.js';
import type { Logs } from '../../../../course/challenges/exercises/random-logs.js';
import type { Language } from '../../../src/i18n/index.js';
import { Workshop } from '../../../src/workshop.js';
import { exercisesHash } from '../address.js';
import { STRINGS as PAGE_STRINGS } from '../strings.js';
import type { View } from '../view.js';
import { explanation, questionText } from './explanation.js';
import { nameOf, STRINGS, type Strings } from './strings.js';

/** The number of tints in tokens.css. */
const TERM_COLORS = 8;

/** One set of exercises. On paper it is a blank sheet, followed by the answers. */
export class ExercisesView implements View {
  readonly #seed: number | null;
  readonly #version: Version | undefined;
  readonly #redraw: () => void;
  #exercises: Exercise[] | null = null;
  /** By the label of the question. The history entry keeps them for a reload. */
  readonly #given: Record<string, boolean> = { ...history.state?.answers };
  /** The exercise whose history is open. */
  #playing: Exercise | null = null;

  constructor(seed: string, version: string, redraw: () => void) {
    this.#seed = parseSeed(seed);
    this.#version = VERSIONS.find((known) => String(known) === version);
    this.#redraw = redraw;
  }

  async prepare(): Promise<void> {
    if (this.#seed !== null && this.#version)
      this.#exercises ??= await exerciseSet(this.#seed, Workshop.shared(), this.#version);
  }

  render(language: Language): { title: string; content: TemplateResult } {
    const t = STRINGS[language];
    const page = PAGE_STRINGS[language];
    const seed = this.#seed;
    const version = this.#version;
    const exercises = this.#exercises;
    if (seed === null || !version || !exercises) {
      const content = html`<p class="message" role="alert">${version ? t.badSeed(MAX_SEED) : t.badVersion} <a href=${exercisesHash(1)}>${t.firstSet}</a></p>`;
      return { title: page.exercises, content };
    }
    const marks = exercises.flatMap((exercise, i) =>
      labeled(exercise, i).map(({ label, question }) =>
        label in this.#given ? this.#given[label] === question.answer : null,
      ),
    );
    const answered = marks.filter((mark) => mark !== null);
    const nextSet = exercisesHash(seed === MAX_SEED ? 0 : seed + 1, version);
    const name = version === 1 ? String(seed) : `${seed} (v${version})`;
    const content = html`
      <div class="exercises">
        <header>
          <a class="all" href="#">${page.all}</a>
          <h1 tabindex="-1">${t.heading(name)}</h1>
          <p class="actions">
            <button type="button" @click=${() => print()}>${t.print}</button>
            <a class="button" href=${nextSet}>${t.nextSet}</a>
          </p>
          <p class="name">${t.name}</p>
          <p class="assumptions">${t.assumptions}</p>
        </header>
        <div class="sheet">${exercises.map((exercise, i) => this.#exercise(t, exercise, i))}</div>
        <footer>
          <b class="score">${t.score(answered.filter(Boolean).length, answered.length, marks.length)}</b>
          <a class="button primary large" href=${nextSet}>${t.nextSet}</a>
        </footer>
        ${answerKey(t, name, exercises)}
      </div>`;
    return { title: t.heading(name), content };
  }

  #exercise(t: Strings, exercise: Exercise, i: number): TemplateResult {
    const questions = labeled(exercise, i);
    const isDone = questions.every(({ label }) => label in this.#given);
    return html`
      <section class="card exercise">
        <h2>${i + 1}. ${t.kinds[exercise.kind]}</h2>
        ${logsTable(t, exercise.logs)}
        <div>${questions.map(({ label, question }) => this.#question(t, exercise, question, label))}</div>
        ${isDone ? this.#history(t, exercise) : nothing}
      </section>`;
  }

  #question(t: Strings, exercise: Exercise, question: Question, label: string): TemplateResult {
    const given = this.#given[label];
    const isAnswered = given !== undefined;
    const isRight = given === question.answer;
    const answer = (value: boolean) => {
      if (label in this.#given) return;
      this.#given[label] = value;
      history.replaceState({ answers: this.#given }, '');
      this.#redraw();
    };
    const option = (value: boolean) =>
      html`<button type="button" class="large" aria-pressed=${given === value} aria-disabled=${isAnswered} @click=${() => answer(value)}>${value ? t.yes : t.no}</button>`;
    return html`
      <div class="question" role="group" aria-labelledby="question-${label}" data-mark=${isAnswered ? (isRight ? 'right' : 'wrong') : nothing}>
        <p id="question-${label}"><b>${label}</b> ${questionText(t, question)}</p>
        <p class="options">${option(true)}${option(false)}</p>
        <div class="reason" role="status">${isAnswered ? html`<b>${isRight ? t.right : `${t.wrong} ${t.answer(question.answer)}`}</b> ${explanation(t, exercise, question)}` : nothing}</div>
      </div>`;
  }

  #history(t: Strings, exercise: Exercise): TemplateResult | typeof nothing {
    const { reachability } = exercise.analysis;
    if (reachability.verdict !== 'reachable') return nothing;
    const isOpen = this.#playing === exercise;
    const toggle = () => {
      this.#playing = isOpen ? null : exercise;
      this.#redraw();
    };
    return html`
      <div class="history">
        <button type="button" aria-expanded=${isOpen} @click=${toggle}>${isOpen ? t.closeHistory : t.analysis.open}</button>
        ${isOpen ? html`<raft-playground source=${JSON.stringify(reachability.history.scenario)} show="ring logs caption" lang=${document.documentElement.lang} loading="eager" autoplay></raft-playground>` : nothing}
      </div>`;
  }
}

/** The questions of exercise number `i`, counted from 0, with labels such as `1a`. */
const labeled = ({ questions }: Exercise, i: number): { label: string; question: Question }[] =>
  questions.map((question, j) => ({ label: `${i + 1}${questions.length > 1 ? 'abc'[j] : ''}`, question }));

function logsTable(t: Strings, logs: Logs): TemplateResult {
  const indexes = Array.from({ length: Math.max(...logs.map(({ length }) => length)) }, (_, i) => i + 1);
  const cell = (term?: number) => (term ? html`<td data-color=${term % TERM_COLORS}>${term}</td>` : html`<td></td>`);
  return html`
    <table aria-label=${t.logs}>
      <tr><th scope="col">${t.index}</th>${indexes.map((index) => html`<th scope="col">${index}</th>`)}</tr>
      ${logs.map((log, i) => html`<tr><th scope="row">${nameOf(i + 1)}</th>${indexes.map((index) => cell(log[index - 1]))}</tr>`)}
    </table>`;
}

const answerKey = (t: Strings, name: string, exercises: Exercise[]): TemplateResult => html`
  <section class="key">
    <h2>${t.answers(name)}</h2>
    ${exercises.flatMap((exercise, i) =>
      labeled(exercise, i).map(
        ({ label, question }) =>
          html`<div><b>${label}</b> ${questionText(t, question)} <b>${t.answer(question.answer)}</b> ${explanation(t, exercise, question)}</div>`,
      ),
    )}
    <p>${location.href}</p>
  </section>`;
