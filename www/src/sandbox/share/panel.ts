// The share dialog: makes the links and the embed code of a run, and saves its recording and its exports.

import { rulesEverOffOnBranch } from '../../analysis/cluster/modified.js';
import { type Cluster, EXPORT_FORMATS, type ExportFormat } from '../../engine.js';
import type { ShareCommand } from '../../store/commands/share-command.js';
import { errorText, loadModule } from '../../store/failure.js';
import {
  addressOf,
  copy,
  copyAddress,
  isThisPage,
  LONG_LINK,
  MAX_LINK,
  markModified,
} from '../../store/sharing/addresses.js';
import { embeddedLink, embedHtml, postUrl } from '../../store/sharing/embedding.js';
import { recordingFile } from '../../store/sharing/recording-file.js';
import type { Mount } from '../../ui/panel.js';
import { download, dragOut } from '../../util/download.js';
import { fileName } from '../../util/file-name.js';
import { ShareView } from './share.js';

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

/** What the dialog offers for a run. Without a home, there is no link and no Embed page. */
interface Links {
  link: string | null;
  builder: string | null;
  embed: string;
}

export const mount: Mount = (context) => {
  const { store, t, invalidate } = context;
  const view = new ShareView(context);
  /** The latest links, and the state of the run that they were made for. */
  let made: { cluster: Cluster; key: string; links: Links | null } | null = null;
  let isMakingLink = false;
  let exporting: ExportFormat | null = null;

  const embedOf = async (cluster: Cluster) => {
    const isModified = rulesEverOffOnBranch(cluster).length > 0;
    return embedHtml(markModified(await embeddedLink(cluster), isModified), store.state.home);
  };

  async function linksOf(cluster: Cluster): Promise<Links> {
    const { home } = store.state;
    const [link, builder, embed] = await Promise.all([
      home && addressOf(cluster, store, home),
      home && postUrl(cluster, home, store.liveStore.stack.recent?.idOf(cluster)),
      embedOf(cluster),
    ]);
    return { link, builder, embed };
  }

  /** Updates the links, one at a time because compression is asynchronous. The next update starts again if the run has moved on. */
  async function refreshLink(cluster: Cluster): Promise<void> {
    const { branch, step, headStep, timeMs } = cluster.frame().header;
    const key = JSON.stringify([
      branch,
      step,
      headStep,
      timeMs,
      store.state.selection,
      store.state.home,
      store.state.arrival.isStepped,
      store.liveStore.branches.list(cluster),
    ]);
    if (isMakingLink || (made?.cluster === cluster && made.key === key)) return;
    isMakingLink = true;
    const links = await linksOf(cluster).catch((error: unknown) => {
      // A run that was replaced meanwhile needs no link.
      if (cluster === store.cluster) store.say(errorText(error, t), true);
      return null;
    });
    made = { cluster, key, links };
    isMakingLink = false;
    invalidate();
  }

  function save(file: Blob, name: string): string {
    download(file, name);
    return t.share.saved(name);
  }

  const marksOf = (cluster: Cluster) => store.liveStore.storedMarks.get(cluster) ?? [];

  function hasDraft(cluster: Cluster): boolean {
    const { recent, sessions } = store.liveStore.stack;
    return !recent && Boolean(sessions?.draft ?? marksOf(cluster).length);
  }

  async function saveDraft(cluster: Cluster): Promise<string> {
    // The marks name branches by their ids, so the recording has all branches.
    const take = { saved: cluster.transcript.pack(), marks: marksOf(cluster) };
    const { draftFiles } = await loadModule(import('../../store/script/draft-file.js'));
    const files = await draftFiles(store.liveStore.stack.sessions?.draft ?? {}, take);
    return files.map((file) => save(file, file.name)).join(' ');
  }

  async function exportFile(cluster: Cluster, format: ExportFormat): Promise<string> {
    // Named first, because another run may be shown by the time the file is ready.
    const name = fileName(cluster.experiment.id, store.summary.rulesOff.length > 0, ENDINGS[format]);
    exporting = format;
    invalidate();
    store.say(t.share.making(format));
    try {
      const packed = cluster.pack();
      const { Workshop } = await loadModule(import('../../workshop.js'));
      return save(await Workshop.shared().exportFile(packed, format), name);
    } finally {
      exporting = null;
      invalidate();
    }
  }

  /** Resolves to a notice, or to an empty text. */
  async function handle(command: ShareCommand, cluster: Cluster): Promise<string> {
    switch (command.do) {
      case 'link':
        return store.state.home ? copyAddress(addressOf(cluster, store, store.state.home), t, store) : '';
      case 'embed':
        await copy(embedOf(cluster), t, store);
        return t.share.embedCopied;
      case 'recording':
        return save(recordingFile(cluster), recordingName(cluster));
      case 'draft':
        return saveDraft(cluster);
      case 'drag':
        dragOut(command.data, recordingFile(cluster), recordingName(cluster));
        return '';
      case 'export':
        return exportFile(cluster, command.format);
    }
  }

  return {
    update(cluster) {
      void refreshLink(cluster);
      const { link = null, builder = null, embed = null } = (made?.cluster === cluster && made.links) || {};
      const { rulesOff } = store.summary;
      view.update({
        hasLink: store.state.home !== null,
        link,
        longLink: LONG_LINK,
        maxLink: MAX_LINK,
        embed,
        builder,
        isOnSite: link !== null && isThisPage(link),
        hasDraft: hasDraft(cluster),
        formats: EXPORT_FORMATS,
        making: exporting,
        modified: rulesOff.length > 0 ? t.modified(rulesOff.length) : '',
      });
    },
    commands: { share: (command, cluster) => void store.report(handle(command, cluster)) },
  };
};

/** The file name of a recording. A rule that is switched off at a later step also marks it, because the recording has those steps. */
function recordingName(cluster: Cluster): string {
  return fileName(cluster.experiment.id, rulesEverOffOnBranch(cluster).length > 0, 'recording.json');
}
