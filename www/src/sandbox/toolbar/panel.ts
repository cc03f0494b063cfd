import { untracked } from '@preact/signals-core';
import { html, render, type TemplateResult } from 'lit';
import { nextWrite, type Write } from '../../analysis/clients/next-write.js';
import { differences, type Preset } from '../../analysis/cluster/presets.js';
import { leaderOf } from '../../analysis/index.js';
import type { Sheet } from '../../analysis/sandbox.js';
import { contestedLeader } from '../../engine/actions/to-leader.js';
import type { Cluster } from '../../engine.js';
import { type Strings, withPanelWords } from '../../i18n/index.js';
import { stagingLabels } from '../../i18n/staging.js';
import { idleClient } from '../../moves/idle-client.js';
import { partitionOf, whyUnavailable } from '../../moves/offer.js';
import type { Commands } from '../../store/commands/commands.js';
import { addsVoterAtOnce } from '../../store/queries/sandbox.js';
import { offerRetry, withdrawRetry } from '../../store/show-failure.js';
import { actionIcon } from '../../ui/action-icons.js';
import { onePress } from '../../ui/controls/double-click.js';
import { togglePopup } from '../../ui/controls/popup.js';
import type { Panel, PanelContext } from '../../ui/panel.js';
import { dispatch } from '../../ui/view.js';
import { isComposing } from '../../util/key-event.js';
import { ClientView } from './client.js';
import type { GivenLogsView } from './given-logs.js';
import { MembershipView } from './membership.js';
import { NetworkView } from './network.js';
import { PartitionView } from './partition.js';
import { splitVoteOffer } from './split-vote.js';
import { TypedFields } from './typed-fields.js';

/** The action bar, and the sheets that open from its menu. */
export function mount(context: PanelContext<Strings>): Panel {
  const { store, root, t, id } = context;
  const words = t.toolbar;
  const send =
    <K extends keyof Commands>(name: K, detail: Commands[K]) =>
    () =>
      dispatch(root, name, detail);
  const titles = {
    request: words.request,
    membership: words.membership,
    logs: words.setLogs,
    network: words.network,
    partition: t.partitionTitle,
  };

  /** Picking the sides of a partition takes the place of any other sheet. */
  const openSheet = (): keyof typeof titles | null => (store.state.picked ? 'partition' : store.state.sheet);
  const close = () => {
    const option = root.querySelector<HTMLElement>('.option[aria-expanded="true"]');
    if (store.state.picked) dispatch(root, 'pick', null);
    else dispatch(root, 'sheet', null);
    (option?.offsetParent ? option : moreButton())?.focus();
  };

  const moreButton = () => root.querySelector<HTMLElement>('[data-do="moreTools"]');

  root.addEventListener('keydown', (event) => {
    if (isComposing(event) || event.key !== 'Escape' || !openSheet()) return;
    event.preventDefault();
    close();
  });

  // A sheet takes the focus from the button that opens it. Picking sides in the cluster view leaves the focus there.
  let openBeforeClick = openSheet();
  root.addEventListener('click', () => (openBeforeClick = openSheet()), { capture: true });
  root.addEventListener('click', () => openSheet() !== openBeforeClick && focusSheet());

  function focusSheet(): void {
    const open = openSheet();
    if (!open) return;
    const find = (selector: string) => hosts[open].querySelector<HTMLElement>(selector);
    // Focuses no text field on a touch screen, where that would raise the keyboard over the form.
    const field = matchMedia('(pointer: coarse)').matches
      ? null
      : (find('[name="value"]') ?? find('[name="key"], textarea'));
    (field ?? find('[type="submit"]') ?? hosts[open].parentElement)?.focus({ preventScroll: true });
    if (field instanceof HTMLInputElement) field.select();
  }

  /** Cuts the leader off from the majority. Without a leader or a minority to cut off, it lets the user pick the sides. */
  function cutOffLeader(cluster: Cluster): void {
    const mustPick = whyUnavailable(cluster.frame(), 'partition') !== undefined;
    if (mustPick || store.state.picked) dispatch(root, 'pick', mustPick ? [] : null);
    if (!mustPick) dispatch(root, 'act', partitionOf(cluster));
  }

  /** The two menu items that split the vote. At most one of them is enabled. */
  function splitVoteItems(cluster: Cluster): TemplateResult[] {
    const { move, isEnabled } = splitVoteOffer(cluster);
    const { name, splitHint, crashAndSplit, crashAndSplitHint } = stagingLabels(t);
    const item = (action: string, label: string, hint: string, applies: boolean) =>
      html`<button type="button" class="ghost" data-do=${action} title=${hint} ?disabled=${!isEnabled || !applies} @click=${send('stagingMove', move)}>${label}</button>`;
    return [
      item('splitVote', name(move), splitHint, !move.crashesLeader),
      item('crashAndSplit', crashAndSplit, crashAndSplitHint, move.crashesLeader === true),
    ];
  }

  /** Sends a request with the key and value that the chip shows. The default operation is the form's. */
  function sendRequest(cluster: Cluster, operation?: 'put' | 'get'): void {
    // The key W also works in the Lab, where this panel is not drawn.
    update(cluster);
    if (openSheet() !== 'request' || client.isValid()) client.send(operation);
  }

  function draw(cluster: Cluster, next: Write): void {
    const open = openSheet();
    const { traffic, selection } = store.state;
    const server = leaderOf(cluster.frame())?.id ?? (selection?.kind === 'server' ? selection.id : 1);
    const isCut = cluster.frame().hasBadLink;
    const opener = (sheet: Sheet, label: string, hint = titles[sheet]) =>
      html`<button type="button" class="ghost" data-sheet=${sheet} title=${hint} aria-label=${titles[sheet]} aria-expanded=${open === sheet} aria-controls="${id}-sheet" @click=${send('sheet', open === sheet ? null : sheet)}>${label}</button>`;
    const preset = (name: Preset): TemplateResult =>
      html`<button type="button" data-preset=${name} title=${words.presetHints[name]} aria-pressed=${differences(name, store.summary.rules).length === 0} @click=${send('preset', name)}>${words.presets[name]}</button>`;
    const toggles = {
      request: send('sheet', open === 'request' ? null : 'request'),
      partition: send('pick', open === 'partition' ? null : []),
    };
    const option = (sheet: keyof typeof toggles, text: string, name: string, hint: string) =>
      html`<button type="button" class="ghost option" title=${hint} aria-label=${name} aria-expanded=${open === sheet} aria-controls="${id}-sheet" @click=${toggles[sheet]}><span>${text}</span>${actionIcon('down')}</button>`;
    const request = (name: 'write' | 'read', target: number) =>
      target
        ? html`<span class="with-target">${words.withTarget[name](t.serverName(target))}</span>`
        : html`${actionIcon(name)}${words[name]}`;
    const write = `${next.key}=${next.value}`;
    render(
      html`
        <div class="tool-row" role="group" aria-label=${words.label}>
          <button type="button" class="primary" data-do="write" @click=${() => sendRequest(cluster, 'put')}>${request('write', client.target('put'))}<span class="next-write" data-text=${write} aria-hidden="true"></span></button>
          ${option('request', write, words.editRequest(write), words.requestHint)}
          <button type="button" class="ghost" data-do="read" @click=${() => sendRequest(cluster, 'get')}>${request('read', client.target('get'))}</button>
          <button type="button" class="ghost" data-do=${isCut ? 'heal' : 'partition'} title=${isCut ? words.healHint : words.partitionHint} @click=${onePress(isCut ? send('act', { type: 'heal' }) : () => cutOffLeader(cluster))}>${actionIcon(isCut ? 'heal' : 'partition')}${isCut ? t.heal : t.partition}</button>
          ${option('partition', words.sides, words.sides, `${words.chooseSides} (P)`)}
          <button type="button" class="ghost" data-do="addServer" title=${addsVoterAtOnce(store) ? words.addVoterHint : words.addServerHint} @click=${send('addServer', undefined)}>${actionIcon('add')}${words.addServer}</button>
          <button type="button" class="ghost" data-do="snapshot" title=${words.snapshotHint} @click=${onePress(send('act', { type: 'snapshot', server }))}>${actionIcon('snapshot')}${words.snapshot}</button>
          <div class="more-tools">
            <button type="button" class="ghost" data-do="moreTools" aria-expanded="false" aria-controls="${id}-more" @click=${togglePopup}>${actionIcon('more')}${words.more}</button>
            <div class="tool-menu popup" id="${id}-more">
              ${opener('request', words.requestButton, words.requestHint)}
              <button type="button" class="ghost" data-sheet="partition" aria-expanded=${open === 'partition'} aria-controls="${id}-sheet" @click=${toggles.partition}>${words.chooseSides}…</button>
              ${splitVoteItems(cluster)}
              ${opener('network', `${words.network}…`)}
              <button type="button" class="ghost" data-do="traffic" title=${words.trafficHint} aria-pressed=${traffic} @click=${send('traffic', !traffic)}>${words.traffic}</button>
              ${opener('membership', `${words.membership}…`)}
              ${opener('logs', `${words.setLogs}…`)}
              <div class="segmented" role="group" aria-label=${words.preset}>${preset('paper')}${preset('production')}</div>
            </div>
          </div>
        </div>
        <section class="tool-sheet floating" id="${id}-sheet" tabindex="-1" data-open=${open ?? ''} aria-labelledby="${id}-title" ?hidden=${!open}>
          <header><h3 id="${id}-title">${open ? titles[open] : ''}</h3><button type="button" class="small" data-do="closeSheet" @click=${close}>${t.closeSheet}</button></header>
          ${Object.entries(hosts).map(([name, host]) => Object.assign(host, { hidden: name !== open }))}
        </section>
      `,
      root,
    );
  }

  const newHost = (className: string) => Object.assign(document.createElement('div'), { className });
  const hosts = {
    request: newHost('client'),
    membership: newHost('membership'),
    logs: newHost('set-logs'),
    network: newHost('network'),
    partition: newHost('partition'),
  };
  const hostOf = (name: keyof typeof hosts) => ({ root: hosts[name], t, id: `${id}-${name}` });
  const client = new ClientView(hostOf('request'));
  const membership = new MembershipView(hostOf('membership'));
  const network = new NetworkView(hostOf('network'));
  const partition = new PartitionView(hostOf('partition'));
  for (const type of ['change', 'keyup', 'submit']) hosts.request.addEventListener(type, () => context.invalidate());
  const typed = new TypedFields();
  hosts.request.addEventListener('input', ({ target }) => {
    const { name, value } = target as HTMLInputElement;
    if (name !== 'key' && name !== 'value') return;
    typed.type(name, value);
    // Updates at once, because Enter may be pressed before the next frame.
    if (store.cluster) update(store.cluster);
  });
  let givenLogs: Promise<GivenLogsView | undefined> | undefined;

  async function loadGivenLogs(): Promise<GivenLogsView | undefined> {
    try {
      const [{ GivenLogsView }, all] = await Promise.all([import('./given-logs.js'), withPanelWords(t)]);
      const view = new GivenLogsView({ ...hostOf('logs'), t: all });
      view.draw();
      withdrawRetry(store);
      if (root.querySelector('.tool-sheet:focus')) focusSheet();
      return view;
    } catch {
      givenLogs = undefined;
      store.set({ sheet: null });
      offerRetry(store, send('sheet', 'logs'));
      return undefined;
    }
  }

  function update(cluster: Cluster): void {
    const frame = cluster.frame();
    const { clients, lastRequest, scenario, markers } = store.summary;
    const { sheet, picked } = store.state;
    typed.follow(lastRequest, openSheet() === 'request');
    if (typed.write !== untracked(() => store.state.typedWrite)) store.set({ typedWrite: typed.write });
    const next = nextWrite(cluster, typed.write);
    const contested = contestedLeader(frame);
    client.update({
      frame,
      known: clients,
      last: lastRequest,
      next,
      typed: typed.write,
      leader: contested ?? 0,
      // With two leaders, client A is left for a write to the older one, whichever is sent first.
      sender: (operation, preferred) => idleClient(cluster, operation, contested ? 'C' : preferred),
    });
    draw(cluster, next);
    if (picked) partition.update(frame, picked);
    if (sheet === 'membership') membership.update({ frame, goal: store.goal, skipsLearner: addsVoterAtOnce(store) });
    else membership.reset();
    if (sheet === 'network') network.update({ frame, scenario, markers });
    if (sheet === 'logs') givenLogs ??= loadGivenLogs();
  }

  return {
    update,
    commands: {
      write: (_, cluster) => sendRequest(cluster),
    },
    dispose() {
      void givenLogs?.then((view) => view?.dispose());
    },
  };
}
