// The script of a page that needs only the site bar. Generated pages load it as `page.js`.

import { startSiteBar } from './bar.js';

startSiteBar(undefined, { loadsEngine: document.querySelector('raft-playground, raft-contrast') !== null });
