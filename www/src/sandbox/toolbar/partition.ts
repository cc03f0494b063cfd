import { html, render } from 'lit';
import { type Frame, isSpare } from '../../analysis/index.js';
import { View } from '../../ui/view.js';

/** Picks the servers on one side of a partition. */
export class PartitionView extends View {
  update(frame: Frame, picked: ReadonlySet<number>): void {
    const { t } = this;
    const servers = frame.servers.filter((server) => !isSpare(server)).map(({ id }) => id);
    const toggle = (id: number) =>
      this.emit(
        'pick',
        servers.filter((one) => picked.has(one) !== (one === id)),
      );
    const apply = () => {
      const others = frame.servers.map(({ id }) => id).filter((id) => !picked.has(id));
      this.emit('act', { type: 'partition', groups: [[...picked], others] });
      this.emit('pick', null);
    };
    render(
      html`
        <div class="picker">
          <p class="quiet">${t.partitionHint}</p>
          <div class="buttons">
            ${servers.map((id) => html`<label class="check"><input type="checkbox" .checked=${picked.has(id)} @change=${() => toggle(id)} /> ${t.serverName(id)}</label>`)}
            <button type="button" class="primary" data-act="cut-partition" ?disabled=${picked.size === 0 || picked.size >= servers.length} @click=${apply}>${t.cutApart}</button>
          </div>
        </div>
      `,
      this.root,
    );
  }
}
