// A reporter for Vitest that names each failed test at once. Its own reporter waits for the end of the file.

export default class FailureReporter {
  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const { state, errors } = test.result();
    if (state !== 'failed') return;
    const [reason] = errors[0]?.message.split('\n') ?? [];
    process.stdout.write(`failed: ${test.module.relativeModuleId} > ${test.fullName}: ${reason}\n`);
  }
}
