// The last step of `npm run build` replaces this file with the real service worker. Where that step has not run, as after a
// plain `vite build`, this one removes a worker that an earlier build has installed.

self.addEventListener('install', () => self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.registration.unregister()));
