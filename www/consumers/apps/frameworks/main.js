// The tests choose the framework, and whether it is mounted before the element is defined.
const FRAMEWORKS = {
  React: () => import('./react.js'),
  Preact: () => import('./preact.js'),
  Vue: () => import('./vue.js'),
  Svelte: () => import('./svelte.js'),
};

globalThis.defineElement = () => import('raft-playground').then(() => {});
globalThis.mountFigure = async (framework, props) => {
  globalThis.firstProps = props;
  (await FRAMEWORKS[framework]()).mount(document.querySelector('#root'));
};
