/**
 * Whether a key belongs to an input method's composition. Every key handler ignores such a key. Safari ends the composition before
 * it sends the last key, so only `keyCode` marks that one.
 */
export const isComposing = (event: KeyboardEvent): boolean => event.isComposing || event.keyCode === 229;

/**
 * Whether Ctrl, Alt or Cmd modifies a key. Option and AltGr do not when they type an ASCII character, such as `[` on a German
 * keyboard. Windows reports AltGr as Ctrl+Alt.
 */
export const hasModifier = (event: KeyboardEvent): boolean =>
  event.metaKey ||
  (event.altKey
    ? !/^[!-~]$/.test(event.key) ||
      (/Mac|iP/.test(navigator.platform) ? event.ctrlKey : !event.getModifierState('AltGraph'))
    : event.ctrlKey);
