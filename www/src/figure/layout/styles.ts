import fatal from '../../shell/fatal.css?inline';
import shared from '../../shell/layout.css?inline';
import base from '../../ui/base.css?inline';
import buttons from '../../ui/buttons.css?inline';
import scale from '../../ui/scale.css?inline';
import { sheetOf } from '../../ui/sheet.js';
import tokens from '../../ui/tokens.css?inline';
import logDetails from '../../views/logs/details.css?inline';
import logs from '../../views/logs/logs.css?inline';
import postLogs from '../../views/logs/post/post.css?inline';
import ring from '../../views/ring/ring.css?inline';
import figure from '../figure.css?inline';

/** The style sheet of a figure. The application passes its extra styles as arguments. Lazy panels bring their own. */
export const styles = ({ controls = '', panels = [''], layout = '', lessonLayout = '' } = {}): CSSStyleSheet =>
  sheetOf(
    [
      tokens,
      scale,
      buttons,
      base,
      controls,
      ring,
      logs,
      logDetails,
      postLogs,
      ...panels,
      fatal,
      shared,
      layout,
      figure,
      lessonLayout,
    ].join('\n'),
  );
