import type { Highlight, Target } from './highlight.js';

/** The text that `parseHighlight` reads as this highlight. */
export const highlightText = (highlight: Highlight): string => highlight.map(wordOf).join(' ');

function wordOf(target: Target): string {
  switch (target.kind) {
    case 'server':
      return `S${target.id}`;
    case 'link':
      return `S${target.a}-S${target.b}`;
    case 'entries':
      return `${target.server ? `S${target.server}` : ''}#${target.first}-${target.last}`;
    case 'messages':
      return target.from ? `${target.name}:S${target.from}>S${target.to}` : target.name;
    case 'client':
      return `client:${target.name}`;
    case 'chart':
      return `chart:${target.id}`;
    case 'drawing': {
      const { name, server, to, index, word } = target;
      const about = word ?? [server && `S${server}`, to && `>S${to}`, index && `#${index}`].join('');
      return about ? `${name}:${about}` : name;
    }
    case 'note':
      return `note:${wordOf(target.on)}=${target.text.replace(/\s+/g, ' ').replace(/[% ,]/g, encodeURIComponent)}`;
    case 'hidden':
      return '';
    case 'detail':
      return target.name;
  }
}
