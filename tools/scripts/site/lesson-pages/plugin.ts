// The Vite plugin that writes a page for each lesson in each language, and serves them during development.

import type { Plugin } from 'vite';
import { readGlossary } from '../course.mjs';
import { forDevServer, learnPath } from '../page.mjs';
import { placedLessons } from './course.js';
import { type Assets, lessonPage } from './page.js';

const LANGUAGES = ['en', 'zh'] as const;
const SOURCES: Assets = {
  script: 'app/lesson/main.ts',
  styles: 'app/lesson/lesson.css',
  element: (tag) => `src/${tag}.ts`,
};

export const lessonPages: Plugin = {
  name: 'lesson-pages',
  generateBundle: {
    // The style sheets have their final names by then.
    order: 'post',
    handler(_, bundle) {
      const fileOf = (name: string) =>
        Object.values(bundle).find((file) =>
          file.type === 'chunk' ? file.isEntry && file.name === name : file.names.includes(name),
        )?.fileName ?? this.error(`the bundle has no ${name}`);
      const assets = { script: fileOf('lesson-page'), styles: fileOf('lesson-styles.css'), element: fileOf };
      const glossary = readGlossary();
      for (const placed of placedLessons())
        for (const language of LANGUAGES) {
          const fileName = learnPath(placed.scenario.id, language);
          this.emitFile({ type: 'asset', fileName, source: lessonPage(placed, language, assets, glossary) });
        }
    },
  },
  configureServer({ middlewares }) {
    middlewares.use((request, response, next) => {
      const [, chinese, id] = /^\/learn\/(zh\/)?([\w-]+)\.html$/.exec(request.url ?? '') ?? [];
      const placed = id && placedLessons().find(({ scenario }) => scenario.id === id);
      if (!placed) return next();
      const html = forDevServer(lessonPage(placed, chinese ? 'zh' : 'en', SOURCES, readGlossary()));
      response.writeHead(200, { 'Content-Type': 'text/html' }).end(html);
    });
  },
};
