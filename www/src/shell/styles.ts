import figure from '../panels/figure/figure.css?inline';
import logs from '../panels/logs/logs.css?inline';
import scenario from '../panels/scenario/scenario.css?inline';
import legend from '../panels/stage/legend.css?inline';
import ring from '../panels/stage/ring.css?inline';
import toolbar from '../panels/toolbar/toolbar.css?inline';
import transport from '../panels/transport/transport.css?inline';
import base from '../ui/base.css?inline';
import menu from '../ui/menu.css?inline';
import { sheetOf } from '../ui/sheet.js';
import switches from '../ui/switch.css?inline';
import tokens from '../ui/tokens.css?inline';
import fatal from './fatal.css?inline';
import layout from './layout.css?inline';

const SHEETS = [tokens, base, menu, ring, legend, scenario, logs, transport, toolbar, switches, fatal, layout, figure];

/** The one style sheet of all playgrounds of a page. What is opened later brings its own. */
export const styles = (): CSSStyleSheet => sheetOf(SHEETS.join('\n'));
