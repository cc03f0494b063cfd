// The `raft-sim` command lines of README.md and docs/ work as written. They need no browser, but the built program.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { raftSim, root } from '../../../tools/scripts/build/paths.mjs';
import { blocksOf, EXAMPLE_FILES } from '../../../tools/scripts/docs/source.mjs';

const env = { ...process.env, NO_COLOR: '1', PATH: dirname(raftSim) + delimiter + process.env.PATH };
const shell = (command: string, cwd: string) =>
  spawnSync('bash', ['-c', command], { cwd, env, encoding: 'utf8', maxBuffer: 1 << 28 });

const pages = EXAMPLE_FILES.map((file) => {
  const lines = blocksOf(file)
    .filter(({ language }) => language === 'sh')
    .flatMap(({ code, runs }) => code.split('\n').map((line) => ({ line, runs })));
  return [file, lines.filter(({ line }) => /^(raft-sim|echo) /.test(line))] as const;
}).filter(([, lines]) => lines.some(({ line }) => line.startsWith('raft-sim')));

test.each(pages)('the commands of %s run', { tags: 'chromium' }, (_, lines) => {
  const folder = folderWithInputs();
  for (const { line, runs } of lines) {
    if (runs) {
      const { status, stderr } = shell(line, folder);
      expect(status, `${line}\n${stderr}`).toBe(Number(/#.*exit code (\d)/.exec(line)?.[1] ?? 0));
    } else {
      const help = shell(`raft-sim ${line.split(' ')[1]} --help`, folder).stdout;
      for (const option of ['Usage', ...(line.match(/--[a-z-]+/g) ?? [])]) expect(help, line).toContain(option);
    }
  }
});

const transcripts = EXAMPLE_FILES.flatMap(blocksOf)
  .filter(({ language, code, runs }) => language === 'console' && runs && code.startsWith('$ raft-sim '))
  .map(({ where, code }) => [where, code]);

test.each(transcripts)('the output at %s is what the command prints', { tags: 'chromium' }, (_, code) => {
  const [command = '', ...output] = code.split('\n');
  expect(shell(command.slice('$ '.length), root).stdout).toBe(output.join('\n'));
});

/** A temporary folder with the files that the examples expect the user to have. */
function folderWithInputs(): string {
  const folder = mkdtempSync(join(tmpdir(), 'raft-docs-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const scenario = blocksOf('docs/reference/authoring.md').find(({ language }) => language === 'json');
  writeFileSync(join(folder, 'my-scenario.json'), scenario?.code ?? '');
  shell('raft-sim export my-scenario.json --format edn --out history.edn', folder);
  return folder;
}
