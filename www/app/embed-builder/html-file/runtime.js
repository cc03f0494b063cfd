// The script of a figure's HTML file. It is copied into that file as text.

/** Sizes a frame of the same origin. In any other, the figure shrinks to fit, down to 240 px. */
function fitFrame() {
  const figure = document.querySelector('raft-playground');
  const isFixed = figure.hasAttribute('height');
  const frame = frameElement;
  document.body.className = 'framed';
  const update = () => {
    if (!isFixed) figure.removeAttribute('height');
    const height = Math.ceil(figure.getBoundingClientRect().height);
    if (height === 0) return;
    parent.postMessage({ type: 'raft-playground:resize', height }, '*');
    // With the scheme of its document, a frame is transparent at the figure's corners.
    const { colorScheme } = getComputedStyle(document.documentElement);
    if (frame) Object.assign(frame.style, { boxSizing: 'content-box', height: `${height}px`, colorScheme });
    if (!isFixed && height > innerHeight) figure.setAttribute('height', Math.max(innerHeight, 240));
  };
  addEventListener('resize', update);
  new ResizeObserver(() => requestAnimationFrame(update)).observe(figure);
  update();
}

/** @type {(name: string) => Response} */
function unpack(name) {
  const letters = atob(document.querySelector(`script[data-file=${name}]`).text);
  const bytes = new Uint8Array(letters.length).map((_, at) => letters.charCodeAt(at));
  return new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('gzip')));
}

/** A module's URL is made after those of its static imports, so they must have no cycle. */
async function start() {
  const modules = await unpack('modules').json();
  const urls = {};
  const urlOf = (name) => {
    if (!(name in modules)) throw new TypeError(`${name} is not part of this file`);
    const linked = () => modules[name].replace(/raft-chunk:([^"]+)/g, (_, other) => urlOf(other));
    urls[name] ??= URL.createObjectURL(new Blob([linked()], { type: 'text/javascript' }));
    return urls[name];
  };
  globalThis.raftImport = async (name) => import(urlOf(name));
  globalThis.raftBytes = async (name) => ({ default: new Uint8Array(await unpack(name).arrayBuffer()) });
  await globalThis.raftImport('raft-playground.js');
}

if (parent !== window) fitFrame();
void start();
