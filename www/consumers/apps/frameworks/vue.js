import { createApp, h, shallowRef } from 'vue';

const props = shallowRef(globalThis.firstProps);
globalThis.setProps = (next) => {
  props.value = next;
};

export const mount = (root) => createApp({ render: () => h('raft-playground', props.value) }).mount(root);
