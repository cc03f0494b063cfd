import { withoutSpares } from '../../../analysis/cluster/spares.js';
import type { Condition, RuleView, Scenario, Words } from '../../../analysis/index.js';
import { MAX_LINES } from '../../../engine/argument-checks.js';
import type { Cluster } from '../../../engine.js';
import type { AuthorWords } from '../../../i18n/en/features/author.js';
import { isTooLong } from '../../../store/author-marks.js';
import type { AuthorState } from '../../../store/author-state.js';
import type { AuthorCommand } from '../../../store/commands/author-command.js';
import { errorText } from '../../../store/failure.js';
import { beginsModified } from '../../../store/queries/modified.js';
import { addressWith, copy, copyAddress, LONG_LINK, MAX_LINK } from '../../../store/sharing/addresses.js';
import { embedHtml } from '../../../store/sharing/embedding.js';
import { readChosenFile } from '../../../store/sources/chosen-file.js';
import type { Mount, PaneHooks, PanelContext } from '../../../ui/panel.js';
import { dispatch } from '../../../ui/view.js';
import { download } from '../../../util/download.js';
import { fileName } from '../../../util/file-name.js';
import { type AuthorDraft, AuthorView } from './author.js';
import { claimsNow, isTrue } from './claims.js';
import {
  type Annotation,
  asking,
  canMove,
  captioned,
  finished,
  inserted,
  MAX_SCENARIO,
  moved,
  named,
  titled,
  without,
} from './draft.js';
import { DraftChecker } from './draft-checker.js';
import { layOut } from './layout-json.js';
import { Recorder } from './recorder.js';
import { after, write } from './script-writer.js';
import { lastRows, type Row, staysSpare } from './steps.js';

/** Earlier drafts that are kept for Undo. */
const MAX_PAST = 100;

export const mount: Mount = async (context) => {
  const { store, t } = context;
  const author = new AuthorPanel(context, await t.author(), store.liveStore.author, hooksOf(context));
  const update = (cluster: Cluster) => author.update(cluster, store.summary.rules, store.state.playing);
  return {
    update,
    commands: {
      author(command, cluster) {
        if (command.do === 'record') store.showTab(store.state.lastTabs.sandbox);
        else if (!worksInRecordingBar(command, store.liveStore.author)) store.showTab('author');
        update(cluster);
        void author.handle(command);
      },
    },
    dispose: () => author.dispose(),
  };
};

/** Whether a command can be carried out without leaving the current tab. */
function worksInRecordingBar(command: AuthorCommand, { isRecording, draft }: AuthorState): boolean {
  if (command.do === 'toggle') return !isRecording;
  if (command.do === 'captionHere') return isRecording || !draft;
  return command.do === 'caption' && isRecording;
}

/** Carries out the author's commands on the current run and the draft. */
class AuthorPanel {
  readonly #host: PanelContext;
  readonly #words: AuthorWords;
  readonly #hooks: PaneHooks;
  readonly #author: AuthorState;
  readonly #view: AuthorView;
  readonly #recorder: Recorder;
  readonly #checker: DraftChecker;
  #cluster: Cluster | null = null;
  #rules: readonly RuleView[] = [];
  /** Creating a draft is asynchronous. Commands that arrive meanwhile wait for it. */
  #writing: Promise<void> | null = null;
  #isPlaying = false;
  /** The field that changed last. Consecutive edits of one field are one undo step. */
  #lastChange = '';
  #replacements: number;

  constructor(host: PanelContext, words: AuthorWords, author: AuthorState, hooks: PaneHooks) {
    this.#host = host;
    this.#words = words;
    this.#hooks = hooks;
    this.#author = author;
    this.#replacements = author.replacements;
    this.#view = new AuthorView(host, words);
    this.#recorder = new Recorder(author);
    this.#checker = new DraftChecker(author, this.#view, words, {
      onChange: hooks.onChange,
      onDraft: (draft) => this.#keep(draft, 'text'),
      onFail: (error) => hooks.remark(errorText(error, host.t), true),
      say: (text) => hooks.say('author', text),
    });
    if (author.draft) this.#checker.dryRun(author.draft);
    if (author.text !== null) void this.#checker.open(true);
  }

  update(cluster: Cluster, rules: readonly RuleView[], isPlaying: boolean): void {
    this.#cluster = cluster;
    this.#rules = rules;
    this.#isPlaying = isPlaying;
    if (this.#replacements !== this.#author.replacements) {
      this.#replacements = this.#author.replacements;
      this.#lastChange = '';
      this.#checker.reload();
    }
    this.#draw();
  }

  async handle(command: AuthorCommand): Promise<void> {
    try {
      if (this.#writing) await this.#writing;
      await this.#do(command);
    } catch (error) {
      this.#hooks.remark(errorText(error, this.#host.t), true);
    }
    this.#hooks.onChange();
  }

  dispose(): void {
    this.#checker.dispose();
  }

  async #do(command: AuthorCommand): Promise<void> {
    const author = this.#author;
    const cluster = this.#cluster;
    switch (command.do) {
      case 'record':
        return this.#record();
      case 'toggle':
        return author.isRecording ? this.#stop() : this.#record();
      case 'stop':
      case 'use':
        return this.#stop();
      case 'captionHere':
        if (cluster) this.#captionHere(cluster);
        return;
      case 'claimHere':
        if (cluster && isTrue(cluster, command.claim))
          this.#say(cluster, this.#claim(command.claim), this.#words.claimAdded);
        return;
      case 'edit':
        return this.#checker.open(command.open);
      case 'open':
        return this.#open(command.files);
      case 'undo':
        return this.#undo();
      case 'embedding':
        Object.assign(author.embedding, command.embedding);
        return;
      case 'caption':
      case 'remove':
        if (author.isRecording && cluster) return this.#recorder.change(cluster, command.at, command);
        break;
    }
    if (author.draft) await this.#editDraft(command, author.draft);
  }

  /** While the scenario's rule is off, an assertion applies to the variant without it. */
  #claim(claim: Condition): Annotation {
    const { draft, isRecording } = this.#author;
    const { rule } = (isRecording ? null : draft) ?? this.#cluster?.experiment ?? {};
    const isOff = this.#rules.some(({ name, on }) => name === rule && !on);
    return isOff ? { expectOff: claim } : { expect: claim };
  }

  /** Carries out a command that edits or exports the draft. */
  async #editDraft(command: AuthorCommand, draft: Scenario): Promise<void> {
    const { t } = this.#host;
    const { remark } = this.#hooks;
    const { times } = this.#checker;
    switch (command.do) {
      case 'title':
        return this.#change(titled(draft, command.title), `title ${changedIn(draft.title, command.title)}`);
      case 'question':
        return this.#change(asking(draft, command.question), `question ${changedIn(draft.question, command.question)}`);
      case 'caption':
        if (!draft.script[command.at]?.caption) this.#view.write(command.at);
        this.#change(
          captioned(draft, command.at, command.caption, times),
          `caption ${command.at} ${changedIn(draft.script[command.at]?.caption, command.caption)}`,
        );
        if (this.#lines() < draft.script.length) this.#checker.times = times.toSpliced(command.at, 1);
        return;
      case 'remove':
        this.#change(without(draft, command.at, times), '');
        // Keep the other lines' times, so that another line can be removed before the next dry run.
        this.#checker.times = times.toSpliced(command.at, 1);
        return remark(this.#words.removed(command.at + 1));
      case 'move':
        this.#change(moved(draft, command.at, command.by), '');
        return remark(this.#words.moved(command.at + 1, command.at + 1 + command.by));
      case 'preview': {
        dispatch(this.#host.root, 'openScenario', {
          scenario: finished(draft),
          breaks: null,
          play: true,
          replacedBy: 'preview',
        });
        return;
      }
      case 'save': {
        const name = this.#fileOf(draft);
        download(new Blob([`${layOut(finished(draft))}\n`], { type: 'application/json' }), name);
        return remark(t.share.saved(name));
      }
      case 'link': {
        const { link } = this.#exports(draft);
        if (link) remark(await copyAddress(link, t, this.#host.store));
        return;
      }
      case 'embed': {
        const { embed } = this.#exports(draft);
        if (embed) await copy(embed, t, this.#host.store);
        return remark(t.share.embedCopied);
      }
    }
  }

  #lines(): number {
    return this.#author.draft?.script.length ?? 0;
  }

  #record(): void {
    this.#author.isRecording = true;
    this.#lastChange = '';
    this.#hooks.remark(this.#words.saysRecording);
  }

  /** Turns the current run into the draft. */
  #stop(): Promise<void> {
    this.#writing = this.#write().finally(() => {
      this.#writing = null;
    });
    return this.#writing;
  }

  async #write(): Promise<void> {
    if (!this.#cluster) return;
    if (isTooLong(this.#cluster)) {
      this.#author.isRecording = false;
      throw new Error(this.#words.tooLong(MAX_LINES));
    }
    const { scenario, divergenceMs } = await write(this.#recorder.take(this.#cluster));
    this.#author.isRecording = false;
    const draft = named(scenario, this.#words.firstTitle);
    this.#change(draft, '', divergenceMs);
    this.#hooks.remark(this.#words.saysStopped(draft.script.length));
  }

  #captionHere(cluster: Cluster): void {
    if (!this.#author.draft && !this.#author.isRecording) this.#record();
    this.#say(cluster, { caption: { en: '' } }, this.#words.captionAdded(cluster.frame().header.timeMs));
  }

  /** Adds a caption or assertion at the current moment. */
  #say(cluster: Cluster, what: Annotation, remark: string): void {
    const { draft, isRecording } = this.#author;
    const { timeMs, step } = cluster.frame().header;
    let at: number;
    if (isRecording || !draft) {
      at = this.#recorder.add(cluster, what);
    } else {
      const { times } = this.#checker;
      const atMs = after(timeMs, step, cluster);
      const put = inserted(draft, atMs, what, times);
      this.#change(put.scenario, '');
      this.#checker.times = times.toSpliced(put.at, 0, atMs);
      at = put.at;
    }
    // In another tab, the recording bar takes the focus.
    if ('caption' in what && this.#host.store.state.tab === 'author') this.#view.write(at);
    this.#hooks.remark(remark);
  }

  async #open([file]: readonly File[]): Promise<void> {
    const { t } = this.#host;
    if (!file) return;
    const text = await readChosenFile(file, MAX_SCENARIO, t);
    // The editor is shown only with a draft.
    if (!this.#author.draft && this.#cluster && isTooLong(this.#cluster)) {
      this.#author.isRecording = false;
      this.#change(this.#cluster.experiment, '');
    }
    if (!this.#author.draft) await this.#stop();
    await this.#checker.open(true);
    // Each file is a change of its own.
    this.#lastChange = '';
    this.#checker.type(text);
    this.#hooks.remark(t.share.opened(file.name));
  }

  #undo(): void {
    const { past, isRecording } = this.#author;
    // The previous draft reappears when the recording ends.
    if (isRecording) return;
    // If the editor's text is not valid yet, Undo returns to the current draft.
    const before = this.#checker.isAhead ? this.#author.draft : past.pop();
    this.#lastChange = '';
    if (before === undefined) {
      this.#hooks.remark(this.#words.nothingToUndo);
      return;
    }
    this.#author.draft = before;
    this.#checker.show(before);
    this.#hooks.remark(this.#words.undone);
  }

  /** `what` names the field that is typed into. */
  #change(draft: Scenario, what: string, divergenceMs?: number | null): void {
    this.#keep(draft, what);
    this.#checker.show(draft, divergenceMs);
  }

  #keep(draft: Scenario, what: string): void {
    const { past } = this.#author;
    if (what === '' || what !== this.#lastChange) past.push(this.#author.draft);
    past.splice(0, past.length - MAX_PAST);
    this.#lastChange = what;
    this.#author.draft = draft;
  }

  #draw(): void {
    const cluster = this.#cluster;
    if (!cluster) return;
    const { isRecording, draft, past } = this.#author;
    const { header } = cluster.frame();
    const showsRun = isRecording || !draft;
    this.#view.update({
      nowMs: header.timeMs,
      isRecording,
      recorded: showsRun ? this.#recorder.look(cluster) : { rows: [], scriptLines: 0 },
      draft: draft && this.#drawn(draft),
      claims: (isRecording || draft) && !this.#isPlaying ? claimsNow(cluster) : [],
      canUndo: past.length > 0 || this.#checker.isAhead,
    });
  }

  #drawn(draft: Scenario): AuthorDraft {
    const { times, trial, editor } = this.#checker;
    const rows = lastRows(draft.script, (step, at): Row => {
      const moves = ([-1, 1] as const).filter((by) => canMove(draft, at, by));
      const shown = step.do ? { ...step, do: withoutSpares(step.do, (server) => staysSpare(draft, server, at)) } : step;
      return { at, step: shown, timeMs: times[at] ?? step.atMs ?? null, isFixed: false, moves };
    });
    return { scenario: draft, rows, trial, exports: this.#exports(draft), editor };
  }

  #exports(draft: Scenario): AuthorDraft['exports'] {
    const { embedding } = this.#author;
    const { link } = this.#checker;
    const { home } = this.#host.store.state;
    const file = this.#fileOf(draft);
    const src = embedding.from === 'file' ? encodeURIComponent(file) : link;
    return {
      isReady: link !== null,
      hasLink: home !== null,
      link: link && home && addressWith(link, false, home),
      longLink: LONG_LINK,
      maxLink: MAX_LINK,
      embed: link && src && embedHtml(src, embedding.controls, home),
      embedding,
      file,
    };
  }

  /** The file name marks modified Raft. */
  #fileOf(scenario: Scenario): string {
    return fileName(scenario.id, beginsModified(scenario, this.#rules), 'json');
  }
}

/** Which language was edited. Each has its own undo step. */
function changedIn(before: Words | undefined, now: Words | null): string {
  return before?.en === now?.en ? 'zh' : 'en';
}

function hooksOf({ store, invalidate }: PanelContext): PaneHooks {
  return {
    say: (kind, text) => store.host.announce(kind, text),
    remark: (text, problem) => store.say(text, problem),
    scheduleSave: () => store.loader.scheduleSave(),
    onChange: invalidate,
  };
}
