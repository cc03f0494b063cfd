// index.html holds the landing page in two languages, and the Sandbox. Modules may run after the first paint, so this classic
// script chooses among them before it. From then on app/site.ts, app/language.ts and app/theme.ts keep the root up to date.

{
  const root = document.documentElement;
  /** @param {string} key */
  const stored = (key) => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  };
  const language = [stored('raft-playground-language'), ...navigator.languages].find((tag) => /^(en|zh)\b/i.test(tag));
  if (/^zh/i.test(language)) root.lang = 'zh-Hans';
  root.dataset.theme = stored('raft-playground-theme') ?? 'auto';
  root.dataset.view = /^(#(course|embed|debug|host|lessons))?$/.test(location.hash) ? 'landing' : 'sandbox';

  // The engine is the Sandbox's largest file, and the modules would request it last. src/util/prefetch.ts takes the response.
  // With `<link rel="preload">`, WebKit would download it twice.
  const { engine } = document.currentScript.dataset;
  if (engine && root.dataset.view === 'sandbox') {
    const url = new URL(engine, location.href).href;
    const response = fetch(url);
    response.catch(() => {});
    globalThis.raftPlaygroundPrefetched = new Map([[url, response]]);
  }
}
