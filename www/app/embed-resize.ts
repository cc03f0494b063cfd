// For a page with `embed.html` in iframes: gives each frame the height that its figure reports.
// It runs as a classic script in other people's pages, so it imports nothing and declares no global.

addEventListener('message', ({ source, data }) => {
  if (data?.type !== 'raft-playground:resize' || !Number.isFinite(data.height)) return;
  for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[src*="embed.html"]')) {
    if (frame.contentWindow !== source) continue;
    frame.style.boxSizing = 'content-box';
    frame.style.height = `${data.height}px`;
  }
});

// A frame may have reported before this script ran.
for (const frame of document.querySelectorAll<HTMLIFrameElement>('iframe[src*="embed.html"]'))
  frame.contentWindow?.postMessage({ type: 'raft-playground:measure' }, '*');
