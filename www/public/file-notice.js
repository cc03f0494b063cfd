// Browsers do not load module scripts from `file:`. This classic script does load there, and explains what to do instead.
// The page's style sheets may be blocked too, so it brings its own styles.

if (location.protocol === 'file:') {
  /** @type {(tag: string, style: string, ...children: (Node | string)[]) => HTMLElement} */
  const element = (tag, style, ...children) => {
    const node = document.createElement(tag);
    node.style.cssText = style;
    node.append(...children);
    return node;
  };
  /** @type {(lang: string, title: string, reason: string, then: string) => HTMLElement} */
  const section = (lang, title, reason, then) => {
    const node = element(
      'section',
      'margin-block: 40px',
      element('h1', 'font: 600 24px/1.3 system-ui, sans-serif', title),
      element('p', '', reason),
      element('pre', 'padding: 12px; border-radius: 8px; background: #8882', 'python3 -m http.server 8000'),
      element('p', '', then),
    );
    node.lang = lang;
    return node;
  };
  const notice = element(
    'main',
    'display: block; max-width: 600px; margin: auto; padding: 0 20px; font: 16px/1.6 system-ui, sans-serif',
    section(
      'en',
      'Raft playground needs a web server',
      'This page was opened as a file, and browsers do not load JavaScript modules or WebAssembly from file: URLs. Start any static server in the top folder of the site, for example:',
      'Then open http://localhost:8000/.',
    ),
    section(
      'zh-Hans',
      'Raft 演示台需要通过 Web 服务器访问',
      '当前页面是作为本地文件打开的，而浏览器不允许从 file: 地址加载 JavaScript 模块和 WebAssembly。请在站点根目录启动任意静态服务器，例如：',
      '然后访问 http://localhost:8000/。',
    ),
  );
  document.body.replaceChildren(notice);
}
