// Which Go `go-test` uses. The Go on the path does the downloads, from a folder.

import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { build } from './cli/build.mjs';
import { UnusableGoError } from './cli/errors.mjs';
import { findLab } from './cli/lab.mjs';
import { runtimeOverlay, writeOverlay } from './cli/overlay.mjs';
import { findGo, type Go, supportedGo, withUsableGo } from './cli/toolchain.mjs';
import { writeFiles } from './testing/tester.js';

/** No such release exists, so the Go on the path always has to download it. */
const SERVED = 'go1.24.99';

/** Go's module cache is read-only. */
function remove(folder: string) {
  execFileSync('chmod', ['-R', 'u+w', folder]);
  rmSync(folder, { recursive: true });
}

describe.skipIf(!supportedGo())('the choice of a Go', { tags: 'full' }, () => {
  let folder: string;
  let notices: string[];
  const goOf = (minor: number) => ({ ...findGo(), version: `go1.${minor}.1`, minor });
  const choose = (own: Go, use = async (go: Go) => go) =>
    withUsableGo(own, { folder, notify: (notice) => void notices.push(notice) }, use);

  /** Serves a toolchain whose `go` only answers `go env`. */
  function serve() {
    const platform = execFileSync('go', ['env', 'GOOS', 'GOARCH'], { env: { ...process.env, GOTOOLCHAIN: 'local' } });
    const version = `v0.0.1-${SERVED}.${String(platform).trim().replace('\n', '-')}`;
    writeFiles(join(folder, `golang.org/toolchain@${version}`), {
      'bin/go': `#!/bin/sh\necho "$GOROOT"\necho ${SERVED}\n`,
      'bin/gofmt': '',
      'pkg/tool/compile': '',
      'lib/empty': '',
      'src/_go.mod': 'module std\n',
      'src/runtime/runtime.go': 'package runtime\n',
    });
    const versions = join(folder, 'proxy/golang.org/toolchain/@v');
    mkdirSync(versions, { recursive: true });
    execFileSync('zip', ['-qrD', join(versions, `${version}.zip`), 'golang.org'], { cwd: folder });
  }

  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'go-toolchain-')));
    notices = [];
    const env = {
      GOPROXY: pathToFileURL(join(folder, 'proxy')).href,
      GOSUMDB: 'off',
      GOMODCACHE: join(folder, 'modules'),
      GOTOOLCHAIN: `${SERVED}+auto`,
      GO111MODULE: 'off',
      GOCACHE: String(execFileSync('go', ['env', 'GOCACHE'])).trim(),
      XDG_CACHE_HOME: join(folder, 'cache'),
    };
    for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    remove(folder);
  });

  test.each([24, 27])('Go 1.%i is used without a notice', async (minor) => {
    vi.stubEnv('GOTOOLCHAIN', `go1.${minor}.1`);
    await expect(choose(goOf(minor))).resolves.toEqual(goOf(minor));
    expect(notices).toEqual([]);
  });

  test('GOTOOLCHAIN does not replace a usable Go, and one line says so', async () => {
    await expect(choose(goOf(26))).resolves.toEqual(goOf(26));
    expect(notices).toEqual([expect.stringMatching(/^Using go1\.26\.1, .* PATH\. GOTOOLCHAIN=go1\.24\.99.*$/)]);
  });

  test('a newer Go is tried with a notice', async () => {
    vi.stubEnv('GOTOOLCHAIN', 'auto');
    await expect(choose(goOf(99))).resolves.toEqual(goOf(99));
    expect(notices).toEqual([expect.stringContaining('go1.99.1 is untested')]);
  });

  test('an older Go downloads a toolchain once, and accepts an overlay for it', async () => {
    serve();
    const go = await choose(goOf(21));
    expect(go).toMatchObject({ version: SERVED, root: join(folder, 'cache/raft-playground/toolchains', SERVED) });
    const list = (GOROOT: string) => {
      const overlay = writeOverlay(new Map([[join(GOROOT, 'src/runtime/sim.go'), 'package runtime\n']]), folder);
      const env = { ...process.env, GOROOT, GOTOOLCHAIN: 'local', GO111MODULE: 'on' };
      return String(
        execFileSync('go', ['list', `-overlay=${overlay}`, '-f={{.GoFiles}}', 'runtime'], { cwd: '/', env }),
      );
    };
    expect(list(go.root)).toContain('sim.go');

    rmSync(join(folder, 'proxy'), { recursive: true });
    await expect(choose(goOf(23))).resolves.toEqual(go);
    expect(notices).toEqual([
      expect.stringContaining(`downloads ${SERVED}`),
      expect.stringContaining(`Using ${SERVED}`),
    ]);
  });

  test('a toolchain that was removed from the module cache is downloaded again', async () => {
    serve();
    const go = await choose(goOf(22));
    remove(join(folder, 'modules'));
    await expect(choose(goOf(22))).resolves.toEqual(go);
    expect(realpathSync(go.command)).toContain(join(folder, 'modules'));
  });

  test('a patch that does not apply leads to the download', async () => {
    serve();
    const use = async (go: Go) => {
      if (go.version !== SERVED) runtimeOverlay(go);
      return go;
    };
    await expect(choose({ ...goOf(99), root: folder }, use)).resolves.toMatchObject({ version: SERVED });
    expect(notices.at(-1)).toMatch(/cannot patch go1\.99\.1: runtime\/proc\.go should contain .* downloads/);
  });

  function buildLab(required: string) {
    writeFiles(folder, {
      'go.mod': `module lab\ngo ${required}\n`,
      'raft/raft.go': 'package raft\nimport "lab/labrpc"\n',
      'labrpc/labrpc.go': readFileSync(new URL('testing/hook/labrpc/labrpc.go', import.meta.url), 'utf8'),
    });
    return build(findGo(), findLab(folder), join(folder, 'work'));
  }

  test('a lab that requires a newer Go leads to the download, if that is new enough', async () => {
    await expect(buildLab('1.99')).rejects.toThrow(/requires Go 1\.99, .* Install it/);
    if (findGo().minor < 27) await expect(buildLab('1.27')).rejects.toThrow(UnusableGoError);
  });

  test('a failed download says what to install', async () => {
    await expect(choose(goOf(22))).rejects.toThrow(
      /could not download go1\.24\.99\. Install Go 1\.24 to.*not available/s,
    );
  });

  test.each(['local', 'path', `${SERVED}+path`])('GOTOOLCHAIN=%s downloads nothing', async (setting) => {
    serve();
    vi.stubEnv('GOTOOLCHAIN', setting);
    await expect(choose(goOf(22))).rejects.toThrow(/forbids a download.\nInstall Go 1\.24 to/);
    expect(notices).toEqual([]);
  });
});
