import { html, type TemplateResult } from 'lit';
import type { Action } from '../../analysis/index.js';
import type { BaselineProps } from './side.js';

/** One row with a client's request and the switch for automatic traffic. */
export function toolbar({ words, run, dispatch, configure }: BaselineProps): TemplateResult {
  const { traffic = false } = run.settings;
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    dispatch({ name: 'act', detail: requestOf(new FormData(event.target as HTMLFormElement, event.submitter)) });
  };
  return html`
    <form class="request" aria-label=${words.request} @submit=${submit}>
      <button name="kind" value="write" class="primary">${words.write}</button>
      ${(['read', 'append', 'delete'] as const).map((kind) => html`<button name="kind" value=${kind}>${words[kind]}</button>`)}
      <label>${words.key}<input name="key" value="x" required /></label>
      <label>${words.value}<input name="value" value="9" /></label>
      <label title=${words.expectedHint}>${words.expected}<input name="expected" /></label>
      <label>${words.client}<input name="client" value="me" required /></label>
      <label>${words.sendTo}<select name="server"><option value="0">${words.anyServer}</option>${run.view().servers.map(({ id }) => html`<option value=${id}>S${id}</option>`)}</select></label>
      <button type="button" data-do="traffic" title=${words.trafficHint} aria-pressed=${traffic} @click=${() => configure({ traffic: !traffic })}>${words.traffic}</button>
    </form>`;
}

function requestOf(form: FormData): Action {
  const text = (name: string) => String(form.get(name) ?? '');
  const server = Number(text('server'));
  const target = { client: text('client'), key: text('key'), ...(server > 0 && { server }) };
  const value = text('value');
  const expected = text('expected');
  switch (text('kind')) {
    case 'read':
      return { type: 'clientRead', ...target };
    case 'append':
      return { type: 'clientAppend', value, ...target };
    case 'delete':
      return { type: 'clientDelete', ...target };
    default:
      return expected === ''
        ? { type: 'clientWrite', value, ...target }
        : { type: 'clientCas', expected, value, ...target };
  }
}
