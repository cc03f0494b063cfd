import type { Text } from '../../../../course/grader/types.js';

const WORDINGS = {
  stopped: () => ({ en: 'Stopped.', zh: '已停止。' }),
  unavailable: () => ({
    en: 'Your code could not be started, because runner.html did not load or was blocked. Check your connection and try again.',
    zh: '无法运行你的代码：runner.html 未能加载或被拦截。请检查网络后重试。',
  }),
  crashed: (detail) => ({
    en: `The simulation ended with an error: ${detail}. Check whether your code changes a built-in object or keeps a very large value.`,
    zh: `模拟因错误而中止：${detail}。请检查代码是否修改了内置对象，或保存了过大的数据。`,
  }),
} satisfies Record<string, (detail: string) => Text>;

/** A request has no result. A mistake in the learner's code is not one of these, but a `Failure` in the result. */
export class RunnerError extends Error {
  override readonly name = 'RunnerError';
  readonly code: keyof typeof WORDINGS;
  readonly text: Text;
  readonly line: number | null = null;

  constructor(code: keyof typeof WORDINGS, cause: unknown = '') {
    const detail = cause instanceof Error ? cause.message : String(cause);
    const text = WORDINGS[code](detail.slice(0, 300).replace(/\.$/, ''));
    super(text.en, { cause });
    this.code = code;
    this.text = text;
  }
}
