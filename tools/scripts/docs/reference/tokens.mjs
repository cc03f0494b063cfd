// The CSS custom properties of the elements, from the style sheet that defines them.

import { readFileSync } from 'node:fs';
import { at } from '../../build/paths.mjs';
import { inline, table } from './table.mjs';

export function tokensReference() {
  const tokens = readFileSync(at('www/src/ui/tokens.css'), 'utf8').matchAll(/^\s*(--raft-[\w-]+):\s*([^;]+);/gm);
  return table(
    ['Property', 'Default'],
    [...tokens].map(([, name, value]) => [`\`${name}\``, inline(`\`${value}\``)]),
  );
}
