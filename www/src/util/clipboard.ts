/**
 * Puts a text on the clipboard, and resolves to whether that succeeded. Rejects only if `text` does.
 *
 * WebKit allows it only during the user's gesture. So call this before any `await`, with a promise if the text is not ready.
 */
export async function copyText(text: string | Promise<string>): Promise<boolean> {
  if (typeof text !== 'string') {
    const blob = text.then((ready) => new Blob([ready], { type: 'text/plain' }));
    const write = () => navigator.clipboard.write([new ClipboardItem({ 'text/plain': blob })]);
    const [isCopied] = await Promise.all([succeeds(write), blob]);
    // Firefox 126 has no `ClipboardItem`, but accepts a text shortly after the gesture.
    return isCopied || copyText(await text);
  }
  return succeeds(() => navigator.clipboard.writeText(text));
}

/** A page without a secure connection has no clipboard, and a frame may not be allowed to use it. */
async function succeeds(write: () => Promise<void>): Promise<boolean> {
  try {
    await write();
    return true;
  } catch {
    return false;
  }
}
