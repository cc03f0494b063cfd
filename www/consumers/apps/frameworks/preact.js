import { h, render } from 'preact';

export function mount(root) {
  globalThis.setProps = (props) => render(h('raft-playground', props), root);
  globalThis.setProps(globalThis.firstProps);
}
