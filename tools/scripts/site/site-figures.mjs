// Records the figures of the site's own pages. During development they have no recording, and play with the engine.

import { loadTool } from '../build/node-tool.mjs';
import { drawPictures } from './landing-pictures.mjs';

/** A start tag, and the child script that may follow it. */
const FIGURE = /<raft-playground((?:\s+[\w-]+(?:="[^"]*")?)*)>(\s*<script type="[^"]*">([\s\S]*?)<\/script>)?/g;
const ATTRIBUTE = /([\w-]+)(?:="([^"]*)")?/g;
/** @type {Record<string, string>} */
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"', '#10': '\n' };
const LANDING = 'landing-recordings';

/** @type {Promise<typeof import('./figure-tool.js')> | undefined} */
let loading;
/** @type {() => NonNullable<typeof loading>} */
export const figureTool = () => (loading ??= loadTool('tools/scripts/site/figure-tool.ts'));

/** What the landing page shows without JavaScript. @param {string} language */
export const landingPicture = (language) => `learn/cluster-${language}.svg`;

/**
 * Gives a recording to each figure that has a scenario in place and the attribute `recorded` without a value.
 *
 * @param {string} html
 * @param {Set<string>} [sizes] Collects the sizes of figures with rows. The caller adds their `sizeRules` to its style sheet.
 */
export async function withRecordings(html, sizes) {
  let result = html;
  for (const [figure, written = '', child = '', script] of html.matchAll(FIGURE)) {
    const found = [...written.matchAll(ATTRIBUTE)];
    const attributes = Object.fromEntries(
      found.map(([, name, value = '']) => [
        name,
        value.replace(/&(amp|lt|gt|quot|#10);/g, (entity, key) => ENTITIES[key] ?? entity),
      ]),
    );
    const source = attributes.source ?? script;
    if (attributes.recorded !== '' || source === undefined) continue;
    const { recordFigure, rowsSizeOf, SIZE, toDataUrl } = await figureTool();
    const recording = await recordFigure({ ...attributes, source }, { allEvents: false });
    const url = await toDataUrl(recording);
    const others = found.flatMap(([text, name]) => (name === 'recorded' ? [] : text));
    const size = sizes && rowsSizeOf(recording, { ...attributes, source });
    if (size) {
      sizes.add(size);
      others.push(`${SIZE}="${size}"`);
    }
    result = result.replace(figure, () => `<raft-playground ${others.join(' ')} recorded="${url}">${child}`);
  }
  return result;
}

/**
 * Applies `withRecordings` to the hand-written pages. The module `landing-recordings` has the URLs of the landing figure's
 * recordings, which are files because the Sandbox shares that page. It also writes that page's pictures.
 *
 * @param {Record<string, string>} landingStories The figure's text, by language.
 * @returns {import('vite').Plugin}
 */
export const siteFigures = (landingStories) => ({
  name: 'site-figures',
  transformIndexHtml: (html, { server }) => (server ? html : withRecordings(html)),
  configureServer({ middlewares }) {
    /** @type {ReturnType<typeof drawPictures> | undefined} */
    let pictures;
    middlewares.use(({ url = '' }, response, next) => {
      if (!/^\/learn\/.*\.svg$/.test(url)) return next();
      pictures ??= figureTool().then(drawPictures);
      // An edited engine may fail to play their runs. The page then goes without them.
      void pictures
        .catch(() => new Map())
        .then((files) => files.get(url.slice(1)))
        .then((svg) => (svg ? response.writeHead(200, { 'Content-Type': 'image/svg+xml' }).end(svg) : next()));
    });
  },
  async generateBundle() {
    for (const [fileName, source] of await drawPictures(await figureTool()))
      this.emitFile({ type: 'asset', fileName, source });
  },
  resolveId: (id) => (id === LANDING ? `\0${LANDING}` : null),
  async load(id) {
    if (id !== `\0${LANDING}`) return null;
    if (this.environment.mode !== 'build') return 'export default {};';
    const { pictureOf, recordFigure } = await figureTool();
    const urls = [];
    for (const [language, text] of Object.entries(landingStories)) {
      const source = await recordFigure({ source: text }, { allEvents: false });
      const file = this.emitFile({ type: 'asset', name: `landing-${language}.json`, source });
      urls.push(`${language}: import.meta.ROLLUP_FILE_URL_${file}`);
      const figure = { attributes: { show: 'ring', start: '1', highlight: 'state' }, recording: source };
      const picture = pictureOf(figure, { language: language === 'zh' ? 'zh' : 'en' });
      this.emitFile({ type: 'asset', fileName: landingPicture(language), source: picture });
    }
    return `export default { ${urls.join(', ')} };`;
  },
});
