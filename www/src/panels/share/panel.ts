import { type Cluster, EXPORT_FORMATS, type ExportFormat } from '../../engine.js';
import type { RuleView, Selection } from '../../model/index.js';
import { addressOf, copy, copyAddress, LONG_LINK, MAX_LINK } from '../../state/addresses.js';
import type { BranchBook } from '../../state/branches.js';
import { embedOf } from '../../state/embedding.js';
import { errorText, part } from '../../state/failure.js';
import { rulesEverOffOnBranch } from '../../state/modified.js';
import { hooksOf, type Mount, type PaneHooks } from '../../ui/panel.js';
import type { PanelHost } from '../../ui/view.js';
import { download, dragOut } from '../../util/download.js';
import { fileName } from '../../util/file-name.js';
import { Throttle } from '../../util/pace.js';
import { type ShareCommand, ShareView } from './share.js';

/** What is shared. */
export interface Shared {
  cluster: Cluster;
  branches: BranchBook;
  selection: Selection | null;
  /** What makes it another protocol than Raft. */
  rulesOff: readonly RuleView[];
}

/** While a run plays, its link is made anew at this distance. */
const MEASURE_EVERY_MS = 500;

const ENDINGS: Record<ExportFormat, string> = {
  'trace-json': 'trace.json',
  shiviz: 'shiviz.log',
  mermaid: 'mmd',
  // speedscope reads `*.chrome.json` as a DevTools timeline, which is another format.
  'chrome-trace': 'perfetto.json',
  tla: 'tla.ndjson',
  'history-jsonl': 'history.jsonl',
  edn: 'history.edn',
};

export const mount: Mount = (context) => {
  const { store } = context;
  const share = new SharePane(context, hooksOf(context));
  return {
    update: (cluster) =>
      share.update({
        cluster,
        branches: store.branches,
        selection: store.state.selection,
        rulesOff: store.summary.rulesOff,
      }),
    commands: {
      share: (command) => void (command.do === 'open' ? store.loader.openFile(command.files) : share.handle(command)),
    },
    dispose: () => share.dispose(),
  };
};

/** What the panel of sharing needs: the link of the run as it is now, and files made of it. */
class SharePane {
  readonly #view: ShareView;
  readonly #host: PanelHost;
  readonly #hooks: PaneHooks;
  readonly #measure = new Throttle(() => void this.#address(), MEASURE_EVERY_MS);
  #shared: Shared | null = null;
  /** What the link was made for. */
  #made = '';
  #link: string | null = null;
  #making: ExportFormat | null = null;

  constructor(host: PanelHost, hooks: PaneHooks) {
    this.#host = host;
    this.#hooks = hooks;
    this.#view = new ShareView(host);
  }

  update(shared: Shared): void {
    if (shared.cluster !== this.#shared?.cluster) this.#link = null;
    this.#shared = shared;
    this.#draw();
    this.#measure.ask();
  }

  async handle(command: Exclude<ShareCommand, { do: 'open' }>): Promise<void> {
    const shared = this.#shared;
    if (!shared) return;
    const { t } = this.#host;
    const { remark } = this.#hooks;
    try {
      switch (command.do) {
        case 'link':
          remark(await copyAddress(await addressOf(shared.cluster, shared), t));
          return;
        case 'embed':
          await copy(embedOf(hashOf(await addressOf(shared.cluster, shared)), 'full'), t);
          remark(t.share.embedCopied);
          return;
        case 'recording':
          this.#save(recordingOf(shared), recordingName(shared));
          return;
        case 'drag':
          dragOut(command.data, recordingOf(shared), recordingName(shared));
          return;
        case 'export':
          await this.#export(shared, command.format);
      }
    } catch (error) {
      remark(errorText(error, t), true);
    }
  }

  dispose(): void {
    this.#measure.stop();
  }

  async #export(shared: Shared, format: ExportFormat): Promise<void> {
    // By the time the file is there, another run may be shown.
    const name = nameOf(shared, ENDINGS[format]);
    this.#making = format;
    this.#draw();
    this.#hooks.remark(this.#host.t.share.making(format));
    try {
      const recording = shared.cluster.pack();
      const { Workshop } = await part(import('../../workshop.js'));
      this.#save(await Workshop.shared().exportFile(recording, format), name);
    } finally {
      this.#making = null;
      this.#draw();
    }
  }

  #save(file: Blob, name: string): void {
    download(file, name);
    this.#hooks.remark(this.#host.t.share.saved(name));
  }

  async #address(): Promise<void> {
    const shared = this.#shared;
    if (!shared) return;
    try {
      const { branch, step, headStep } = shared.cluster.frame().header;
      const made = `${branch} ${step} ${headStep} ${JSON.stringify(shared.selection)} ${JSON.stringify(shared.branches.list(shared.cluster))}`;
      if (made === this.#made && this.#link !== null) return;
      const link = await addressOf(shared.cluster, shared);
      if (shared.cluster !== this.#shared?.cluster) return;
      this.#made = made;
      this.#link = link;
      this.#draw();
    } catch {
      // The run was replaced in the meantime; the next one is measured when it is shown.
    }
  }

  #draw(): void {
    const { length: off } = this.#shared?.rulesOff ?? [];
    this.#view.update({
      link: this.#link,
      longLink: LONG_LINK,
      maxLink: MAX_LINK,
      embed: this.#link === null ? null : embedOf(hashOf(this.#link), 'full'),
      formats: EXPORT_FORMATS,
      making: this.#making,
      modified: off > 0 ? this.#host.t.modified(off) : '',
    });
  }
}

const recordingOf = ({ branches, cluster }: Shared): Blob =>
  new Blob([branches.save(cluster)], { type: 'application/json' });

/** A recording also has what comes after the present. */
const recordingName = (shared: Shared): string =>
  nameOf({ ...shared, rulesOff: rulesEverOffOnBranch(shared.cluster) }, 'recording.json');

/** The name of a file tells when the run is not Raft as published. */
function nameOf({ cluster, rulesOff }: Shared, ending: string): string {
  return fileName(cluster.experiment.id, rulesOff.length > 0, ending);
}

function hashOf(address: string): string {
  return address.slice(address.indexOf('#'));
}
