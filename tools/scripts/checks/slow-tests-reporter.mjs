// A reporter for Vitest that names the files whose slow tests a run has left out.

export default class SlowTestsReporter {
  /** @param {import('vitest/node').TestModule} module */
  onTestModuleEnd(module) {
    const hasSlowTests = [...module.children.allTests('skipped')].some(({ tags }) => tags.includes('full'));
    if (hasSlowTests) process.stdout.write(`slow: ${module.moduleId}\n`);
  }
}
