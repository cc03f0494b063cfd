// What `raft-playground new` writes and prints on each platform. languages.spec.ts builds and grades its projects.

import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { run as newProject } from '../../course/grader/cli/new.mjs';
import { at } from '../../tools/scripts/build/paths.mjs';

function create(language: string, platform: NodeJS.Platform = 'linux') {
  const parent = mkdtempSync(join(tmpdir(), 'raft-new-'));
  onTestFinished(() => rmSync(parent, { recursive: true }));
  const folder = join(parent, '张三', 'José raft');
  const [, ...commands] = newProject(folder, { language }, platform).split('\n\n');
  return { folder, commands, read: (name: string) => readFileSync(join(folder, name), 'utf8') };
}

test.for([
  ['js', ['my-raft.js']],
  ['go', ['glue.go', 'go.mod', 'node.go', 'types.go']],
  ['rust', ['Cargo.toml', 'src', 'src/lib.rs', 'src/node.rs', 'src/types.rs']],
] as const)('a project in %s is complete in a folder whose name is not ASCII', ([language, files]) => {
  const written = readdirSync(create(language).folder, { recursive: true });
  expect(written.sort()).toEqual(['.gitignore', 'README.md', ...files].sort());
});

test('no command calls cpSync or rmSync, which can fail in such a folder on Windows', () => {
  // On Windows, go-test runs only in WSL.
  for (const name of readdirSync(at('bin')).filter((name) => name !== 'go-test'))
    expect(readFileSync(at('bin', name), 'utf8'), name).not.toMatch(/\b(cp|rm)Sync\(/);
});

test('go.mod names a release that an older toolchain can download', () => {
  expect(create('go').read('go.mod')).toMatch(/^go 1\.\d+\.\d+$/m);
});

test('the commands for Go fit the shells of the platform', () => {
  const rest = 'go build -buildmode=c-shared -o my-raft.wasm\n  npx raft-playground grade my-raft.wasm --stage 1';
  expect(create('go', 'darwin').commands).toEqual([`  GOOS=wasip1 GOARCH=wasm ${rest}`]);
  expect(create('go', 'win32').commands).toEqual([
    `In PowerShell:\n  $env:GOOS = "wasip1"\n  $env:GOARCH = "wasm"\n  ${rest}`,
    `In Command Prompt:\n  set "GOOS=wasip1"\n  set "GOARCH=wasm"\n  ${rest}`,
    `In Git Bash:\n  GOOS=wasip1 GOARCH=wasm ${rest}`,
  ]);
});

test.for(['js', 'rust'])('the commands for %s are the same in every shell', (language) => {
  const { commands } = create(language, 'win32');
  expect(commands).toEqual([expect.stringContaining('npx raft-playground grade')]);
  expect(commands).toEqual(create(language).commands);
});

test.for([
  ['js', 'course/grader/interface.ts', /interface Context \{.*?\n\}/s, /^ {2}(?:readonly )?(\w+\(?)/gm],
  ['go', 'build/go/types.go', /type Context interface.*?\n\}/s, /^\t(\w+\()/gm],
  ['rust', 'build/rust/src/lib.rs', /struct Context.*?impl Context.*?\n\}/s, /pub (?:fn )?(\w+\(?)/g],
] as const)('the README for %s lists every field and method of ctx', ([language, file, declaration, member]) => {
  const names = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, name]) => name).sort();
  const [source = ''] = declaration.exec(readFileSync(at(file), 'utf8')) ?? [];
  const [, table = ''] = create(language).read('README.md').split('## `ctx`');
  const listed = names(table, /^\| `ctx\.(\w+\(?)/gm);
  expect(listed).not.toEqual([]);
  expect(listed).toEqual(names(source, member));
});
