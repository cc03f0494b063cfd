import { createElement, useState } from 'react';
import { createRoot } from 'react-dom/client';

function Figure() {
  const [props, setProps] = useState(globalThis.firstProps);
  globalThis.setProps = setProps;
  return createElement('raft-playground', props);
}

export const mount = (root) => createRoot(root).render(createElement(Figure));
