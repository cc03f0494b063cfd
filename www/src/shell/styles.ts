import tokens from '../ui/tokens.css?inline';
import client from '../panels/toolbar/client.css?inline';
import fatal from './fatal.css?inline';
import faults from '../panels/toolbar/faults.css?inline';
import inspector from '../panels/inspector/inspector.css?inline';
import legend from '../panels/stage/legend.css?inline';
import logs from '../panels/logs/logs.css?inline';
import ring from '../panels/stage/ring.css?inline';
import scenario from '../panels/scenario/scenario.css?inline';
import { sheetOf } from '../ui/sheet.js';
import switches from '../ui/switch.css?inline';
import transport from '../panels/transport/transport.css?inline';
import playground from './shell.css?inline';

const SHEETS = [
  tokens,
  playground,
  ring,
  legend,
  scenario,
  logs,
  transport,
  faults,
  client,
  inspector,
  switches,
  fatal,
];

/** The one style sheet of all playgrounds of a page. What is opened later brings its own. */
export const styles = (): CSSStyleSheet => sheetOf(SHEETS.join('\n'));
