// For a page with `embed.html` in iframes: gives each frame the height that its figure reports, and the page's colours if it asks for them.
// It runs as a classic script in other people's pages, so it imports nothing and declares no global.

addEventListener('message', ({ source, data }) => {
  if (data?.type !== 'raft-playground:resize' || !Number.isFinite(data.height)) return;
  for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[src*="embed.html"]')) {
    if (frame.contentWindow !== source) continue;
    frame.style.boxSizing = 'content-box';
    frame.style.height = `${data.height}px`;
  }
});

// The frame chooses its theme from these, as an element does: see www/src/shell/page-scheme.ts.
{
  const sendColours = (): void => {
    for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[src*="embed.html"][src*="follow-page"]')) {
      const backgrounds: string[] = [];
      for (let around = frame.parentElement; around; around = around.parentElement) {
        backgrounds.push(getComputedStyle(around).backgroundColor);
        observer.observe(around, { attributes: true });
      }
      observer.observe(document.head, { attributes: true, childList: true, subtree: true });
      const { color, colorScheme } = getComputedStyle(frame);
      const defaultScheme = document.querySelector<HTMLMetaElement>('meta[name="color-scheme"]')?.content ?? 'light';
      // The nearest one whose alpha is at least a half.
      const backgroundColor = backgrounds.find((colour) => !/(^rgba.*,|\/) 0(\.[0-4]\d*)?\)$/.test(colour)) ?? '';
      frame.contentWindow?.postMessage(
        { type: 'raft-playground:colours', color, backgroundColor, colorScheme, defaultScheme },
        '*',
      );
    }
  };
  const observer = new MutationObserver(sendColours);
  for (const type of ['load', 'change', 'transitionend']) document.addEventListener(type, sendColours, true);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', sendColours);
  addEventListener('message', ({ data }) => data?.type === 'raft-playground:resize' && sendColours());
}

// A frame may have reported before this script ran.
for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[src*="embed.html"]'))
  frame.contentWindow?.postMessage({ type: 'raft-playground:measure' }, '*');
