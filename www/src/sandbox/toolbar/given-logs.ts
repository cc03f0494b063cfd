import { html, nothing, render, type TemplateResult } from 'lit';
import { RaftError } from '../../engine.js';
import { lastEntries } from '../../narration/phrases/logs.js';
import { errorText } from '../../store/failure.js';
import { openWorkshop } from '../../ui/open-workshop.js';
import { PanelView } from '../../ui/view.js';
import { languageIn } from '../../util/language.js';
import type { Candidacy, LogsAnalysis, LogsErrorDetails, Reachability } from '../../workshop.js';

/** Figure 8 (c) of the paper. */
export const EXAMPLE = 'S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3';

type Name = (server: number) => string;

/** Given the logs of all servers: who can win an election, what survives, and a history that leads to them. */
export class GivenLogsView extends PanelView {
  #result: TemplateResult | typeof nothing = nothing;
  #request = new AbortController();

  draw(): void {
    const words = this.t.givenLogs;
    render(
      html`
        <form class="given-logs" @submit=${this.#onSubmit}>
          <p class="quiet" id="${this.id}-hint">${words.hint}</p>
          <textarea name="logs" rows="7" spellcheck="false" aria-label=${words.field} aria-describedby="${this.id}-hint" .defaultValue=${EXAMPLE}></textarea>
          <button type="submit" class="primary" data-do="analyzeLogs">${words.analyze}</button>
        </form>
        <div class="logs-analysis" aria-live="polite">${this.#result}</div>
      `,
      this.root,
    );
  }

  dispose(): void {
    this.#request.abort();
  }

  readonly #onSubmit = async (event: SubmitEvent): Promise<void> => {
    event.preventDefault();
    const text = this.root.querySelector('textarea')?.value ?? '';
    this.#request.abort();
    this.#request = new AbortController();
    const { signal } = this.#request;
    this.#show(html`<p class="quiet">${this.t.givenLogs.analyzing}</p>`);
    try {
      const workshop = await openWorkshop(signal);
      this.#show(this.#analysis(await workshop.analyzeLogs(text, { signal })));
    } catch (error) {
      if (!signal.aborted) this.#show(html`<p class="problem">${this.#problem(error)}</p>`);
    }
  };

  #show(result: TemplateResult): void {
    this.#result = result;
    this.draw();
  }

  #problem(error: unknown): string {
    const details = error instanceof RaftError ? (error.details as Partial<LogsErrorDetails> | null) : null;
    if (!details?.line) return errorText(error, this.t);
    return this.t.givenLogs.unreadable(details as LogsErrorDetails, (error as RaftError).message);
  }

  #analysis({ logs, skipped, majority, elections, safePrefix, reachability }: LogsAnalysis): TemplateResult {
    const words = this.t.givenLogs;
    const name: Name = (server) => logs[server - 1]?.name ?? `S${server}`;
    return html`
      <p class="as-read">${words.asRead(logs.length)} ${logs.map((log) => html`<code>${log.name}: [${log.terms.join(' ')}]</code> `)}</p>
      ${skipped.length === 0 ? nothing : html`<ul class="skipped quiet">${skipped.map((one) => html`<li>${words.skipped(one)}</li>`)}</ul>`}
      ${this.#reachability(reachability, name)}
      ${elections.length > 0 ? html`<h3>${words.whoCanWin(majority)}</h3>` : nothing}
      ${elections.map((election) => this.#election(election, name))}
      ${reachability.verdict === 'impossible' ? nothing : html`<p>${words.survives(safePrefix.length)}</p>`}
    `;
  }

  #election({ candidate, canWin, votes, overwrites }: Candidacy, name: Name): TemplateResult {
    const words = this.t.givenLogs;
    const reasons = lastEntries[languageIn(this.t.tag)];
    const granted = votes.filter((vote) => vote.granted).length;
    return html`
      <details class=${canWin ? 'wins' : 'loses'}>
        <summary>${(canWin ? words.wins : words.loses)(name(candidate), granted)}</summary>
        <ul>
          ${votes.map((vote) => html`<li>${words.vote(name(vote.voter), vote.granted, reasons[vote.reason])}</li>`)}
          ${overwrites.map(({ server, fromIndex, terms }) => html`<li><b>${words.overwrites(name(server), fromIndex, terms)}</b></li>`)}
        </ul>
      </details>
    `;
  }

  #reachability(found: Reachability, name: Name): TemplateResult {
    const words = this.t.givenLogs;
    if (found.verdict === 'impossible')
      return html`<p class="problem">${words.impossible(found.contradiction, name)}</p>`;
    if (found.verdict === 'undecided') return html`<p>${words.undecided(found.reason, found.budget)}</p>`;
    const { scenario, withoutNoOp } = found.history;
    const open = () => this.emit('openScenario', { scenario, breaks: null, play: false, atEnd: true });
    return html`
      <p><b>${words.reachable}</b> ${withoutNoOp ? words.withoutNoOp : nothing}</p>
      <p><button type="button" class="primary" data-do="openHistory" @click=${open}>${words.open}</button></p>
    `;
  }
}
