// Go code needs the build overlay to compile, so the unit tests in www/src/course/go-test run `go vet`.

import { CommandFailed, run } from '../build/run.mjs';

export async function goFormat() {
  const changes = await run('gofmt', ['-d', 'build', 'bin/go-test', 'www/fixtures/go-test', 'www/src/course/go-test']);
  if (changes.trim() !== '') throw new CommandFailed('gofmt', 'run gofmt -w on these files', changes);
}
