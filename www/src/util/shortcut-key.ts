/** The punctuation of a US keyboard that shortcuts use, without and with Shift. */
const PUNCTUATION: Record<string, string> = {
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  BracketLeft: '[{',
  BracketRight: ']}',
  Minus: '-_',
  Equal: '=+',
};

/**
 * The `key` of an event, for matching shortcuts. A character of a non-Latin script is replaced by the one that a US keyboard has
 * in the same place. Latin layouts, such as AZERTY and Dvorak, go by the character.
 */
export function shortcutKey({ key, code, shiftKey }: Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey'>): string {
  const isNonLatin = /^(?![\d\p{sc=Latin}])[\p{L}\p{M}\p{Nd}؟]/u.test(key);
  // Greek and Hebrew layouts have punctuation in the places of Q and W.
  if (!isNonLatin && !/^Key(Q[;/]|W')$/.test(code + key)) return key;
  const character = /^(?:Key|Digit)(.)$/.exec(code)?.[1];
  return (shiftKey ? character : character?.toLowerCase()) ?? PUNCTUATION[code]?.[Number(shiftKey)] ?? key;
}
