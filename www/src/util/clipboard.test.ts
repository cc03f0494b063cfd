import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { copyText } from './clipboard.js';

const clipboard = { write: vi.fn(), writeText: vi.fn() };

beforeEach(() => {
  clipboard.write.mockReset();
  clipboard.writeText.mockReset();
  vi.stubGlobal('navigator', { clipboard });
  vi.stubGlobal('ClipboardItem', Object);
});
afterEach(() => vi.unstubAllGlobals());

test('the write begins before the text is ready', async () => {
  const copying = copyText(Promise.resolve('link'));
  const blob: Blob = await clipboard.write.mock.lastCall?.[0][0]['text/plain'];
  expect(await blob.text()).toBe('link');
  expect(await copying).toBe(true);
  expect(clipboard.writeText).not.toHaveBeenCalled();
});

test('without ClipboardItem, the text is written once it is ready', async () => {
  vi.stubGlobal('ClipboardItem', undefined);
  expect(await copyText(Promise.resolve('link'))).toBe(true);
  expect(clipboard.writeText).toHaveBeenCalledWith('link');
});

test('a refusal is a result, and a text that cannot be made is an error', async () => {
  for (const write of Object.values(clipboard)) write.mockRejectedValue(new DOMException('', 'NotAllowedError'));
  expect(await copyText(Promise.resolve('link'))).toBe(false);
  await expect(copyText(Promise.reject(new Error('too long')))).rejects.toThrow('too long');
});
