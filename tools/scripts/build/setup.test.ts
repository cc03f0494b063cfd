// The set-up on other machines. Each test runs it in a process whose path has only stand-ins for the programs.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { listFolder } from './folders.mjs';
import { at } from './paths.mjs';
import { RUST_VERSION } from './prerequisites.mjs';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'raft-setup-'));
  return () => rmSync(folder, { recursive: true });
});

interface Machine {
  /** Shell scripts, by name. */
  programs?: Record<string, string>;
  platform?: string;
  /** What the user types. Without it there is no terminal. */
  input?: string;
  env?: Record<string, string>;
}

function runOn({ programs = {}, platform = 'linux', input, env }: Machine, code: string) {
  const log = join(folder, 'calls');
  writeFileSync(log, '');
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\necho "${name} $*" >> '${log}'\n${script}\n`, { mode: 0o755 });
  const script = `
    process.getuid = () => 1000;
    process.stdin.isTTY = process.stdout.isTTY = ${input !== undefined};
    const { main } = await import('./build/step.mjs');
    const { requireNode, requireRust } = await import('./build/prerequisites.mjs');
    const { ensureBrowser, ensureWebKit, findBrowser } = await import('./checks/browsers.mjs');
    Object.defineProperty(process, 'platform', { value: '${platform}' });
    await main(async () => { ${code} });`;
  const result = spawnSync(process.execPath, ['--input-type=module', '--eval', script], {
    cwd: at('tools/scripts'),
    env: { PATH: folder, ...env },
    input: input ?? '',
    encoding: 'utf8',
  });
  return { ...result, calls: readFileSync(log, 'utf8') };
}

const RUST = { cargo: '', rustc: 'echo rustc 1.999.0' };
const APT = { 'apt-get': '', sudo: '' };
// Unlike the other browsers, it is looked for only on the path.
const INSTALL = "await ensureBrowser('shell')";
const ADVICE = /^No Chromium.* was found.*: install Chromium or Chrome, or set CHROME_PATH\.\n$/;

test.for([
  ['a stub that does not start', 'exit 1'],
  ['a script that runs a snap', '# exec /snap/bin/chromium'],
] as const)('Chrome goes before a snap and %s', ([, script]) => {
  symlinkSync(join(folder, 'snap'), join(folder, 'chromium'));
  const programs = { snap: '', 'chromium-browser': script, 'google-chrome': '' };
  expect(runOn({ programs }, "console.log(findBrowser('chromium'))").stdout).toBe(`${folder}/google-chrome\n`);
});

test('a snap is used if there is no other browser', () => {
  const programs = { 'chromium-headless-shell': '# exec /snap/bin/chromium' };
  expect(runOn({ programs }, INSTALL).stdout).toContain(': ready');
});

test('a CHROME_PATH that does not start is named', () => {
  const { stderr } = runOn({ env: { CHROME_PATH: join(folder, 'none') } }, INSTALL);
  expect(stderr).toMatch(/^CHROME_PATH is .*none, which does not start.*\n$/);
});

test('without a terminal, the command is printed and runs without a question or a password', () => {
  const { stdout, calls } = runOn({ programs: APT }, INSTALL);
  expect(stdout).toContain('sudo -n apt-get install -y --no-install-recommends chromium-headless-shell');
  expect(stdout).not.toContain('[y/N]');
  expect(calls).toMatch(/^sudo -n .* apt-get install/m);
});

test.for([
  ['y\n', true],
  ['n\n', false],
  ['\n', false],
  ['', false],
] as const)('in a terminal, the answer %j runs sudo: %s', ([input, runs]) => {
  const { stdout, stderr, calls } = runOn({ programs: APT, input }, INSTALL);
  expect(stdout).toMatch(/sudo apt-get install .*\[y\/N\]/s);
  expect(/^sudo (?!--version)/m.test(calls)).toBe(runs);
  expect(stderr).toMatch(ADVICE);
});

test.for(['exit 1', '[ "$2" = true ]'])('if sudo or apt fails (%s), one message says what to install', (sudo) => {
  expect(runOn({ programs: { ...APT, sudo } }, INSTALL)).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(ADVICE),
  });
});

test.for(['webkit2gtk-driver', 'webkitgtk-webdriver'])('WebKit is installed where its package is %s', (name) => {
  const sudo = `case "$*" in
    *${name}*) : > '${folder}/installed' ;;
    *install*) exit 100 ;;
  esac`;
  const programs = { ...APT, sudo, Xvfb: '', WebKitWebDriver: `[ -e '${folder}/installed' ]` };
  const { status, calls } = runOn({ programs }, 'await ensureWebKit()');
  expect(status).toBe(0);
  expect(calls.match(/apt-get install .*/g)?.at(-1)).toContain(name);
});

test('if WebKit cannot be installed, one message names both packages', () => {
  expect(runOn({ programs: APT }, 'await ensureWebKit()').stderr).toMatch(
    /^This group needs .* webkit2gtk-driver or webkitgtk-webdriver\.\n$/,
  );
});

test.for([
  ['linux', 'apt-get install gcc'],
  ['darwin', 'xcode-select --install'],
] as const)('a missing linker on %s names `%s`', ([platform, command]) => {
  expect(runOn({ platform, programs: RUST }, 'await requireRust()').stderr).toMatch(
    new RegExp(`^No C linker.*${command}.*\n$`),
  );
});

test('Windows starts npm through its shell, and needs no cc', () => {
  const { status, calls } = runOn(
    { platform: 'win32', programs: { ...RUST, 'cmd.exe': '' } },
    'requireNode(); await requireRust()',
  );
  expect(status).toBe(0);
  expect(calls).toContain('cmd.exe /d /c npm.cmd --version');
});

test('on Windows, `npm test` asks for WSL before it runs anything', () => {
  const result = runOn({ platform: 'win32', programs: { ...RUST, 'cmd.exe': '' } }, "await import('./test.mjs')");
  expect(result).toMatchObject({ status: 1, calls: '', stdout: expect.stringContaining('need WSL') });
});

describe('the choice of Rust', () => {
  const CHOOSE = "await requireRust(); console.log('toolchain:', process.env.RUSTUP_TOOLCHAIN)";
  const ADD_TARGET = "await requireRust(); await (await import('./build/wasm-toolchain.mjs')).wasmToolchain()";

  /** An installed toolchain is a file with its name. */
  function withRustup({ own = '1.999.0', installed = '', why = 'default', isOnline = true, rustc = 'rustc' } = {}) {
    if (installed) writeFileSync(join(folder, installed), '');
    return {
      cc: '',
      npm: '',
      cargo: '',
      other: 'echo /other',
      rustc: `name=\${RUSTUP_TOOLCHAIN:-stable}
        case $1 in
          --print) echo "$PATH/sysroot"; exit ;;
          +*) name=\${1#+}; [ "$RUSTUP_AUTO_INSTALL" = 0 ] || rustup toolchain install $name unseen ;;
        esac
        if [ $name = stable ]; then echo rustc ${own}; else [ -e "$PATH/$name" ] && echo rustc ${RUST_VERSION}.0; fi`,
      rustup: `case $1 in
          which) echo ${rustc} ;;
          show) echo 'stable (${why})' ;;
          toolchain) ${isOnline} && : > "$PATH/$3" ;;
          *) echo 'error: no connection'; exit 1 ;;
        esac`,
    };
  }

  test('the tested Rust is installed visibly, and no default changes', () => {
    const { stdout, calls } = runOn({ programs: withRustup() }, CHOOSE);
    expect(stdout).toMatch(new RegExp(`Installing Rust ${RUST_VERSION} .*toolchain: ${RUST_VERSION}\n`, 's'));
    expect(calls.match(/^rustup (?!which|show).*/gm)).toEqual([
      `rustup toolchain install ${RUST_VERSION} --profile minimal --target wasm32-unknown-unknown --no-self-update`,
    ]);
  });

  test.for([RUST_VERSION, `${RUST_VERSION}.0`])('an installed %s is used, also instead of an old Rust', (installed) => {
    const { stdout, calls } = runOn({ programs: withRustup({ own: '1.70.0', installed }) }, CHOOSE);
    expect(stdout).toContain(`toolchain: ${installed}\n`);
    expect(calls).not.toContain('install');
  });

  test('nothing is said if the active Rust is the tested one', () => {
    expect(runOn({ programs: withRustup({ own: `${RUST_VERSION}.1` }) }, CHOOSE).stdout).toBe('toolchain: undefined\n');
  });

  test.for([
    ['failed', { isOnline: false }, {}],
    ['downloads are off', {}, { RUSTUP_AUTO_INSTALL: '0' }],
    ['you have selected it', { installed: RUST_VERSION }, { RUSTUP_TOOLCHAIN: 'stable' }],
    ['you have selected it', { installed: RUST_VERSION, why: 'directory override for here' }, {}],
    ['does not come from rustup', { installed: RUST_VERSION, rustc: 'other' }, {}],
  ] as const)("the user's Rust stays, and one line says: %s", ([reason, rustup, env]) => {
    const { status, stdout, stderr, calls } = runOn({ programs: withRustup(rustup), env }, CHOOSE);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout.match(/using 1\.999\.0 .*/g)).toEqual([expect.stringContaining(reason)]);
    expect(stdout).toMatch(/toolchain: (undefined|stable)/);
    expect(calls.includes('install')).toBe(reason === 'failed');
  });

  test('an install of the package downloads no Rust', () => {
    const env = { npm_config_local_prefix: folder };
    const { stdout, calls } = runOn({ programs: withRustup(), env }, "await import('./prepare.mjs')");
    expect(stdout).toContain('using 1.999.0');
    expect(calls).not.toContain('toolchain install');
  });

  test("if the target cannot be added, rustup's error is shown, and the advice names the chosen toolchain", () => {
    const { stdout, stderr } = runOn({ programs: withRustup({ installed: RUST_VERSION }) }, ADD_TARGET);
    expect(stdout).toContain('error: no connection');
    expect(stderr).toContain(`rustup target add wasm32-unknown-unknown --toolchain ${RUST_VERSION}`);
  });

  test('without rustup, the advice needs none, and a failure names the tested Rust', () => {
    const { stderr } = runOn({ programs: { ...RUST, cc: '' } }, ADD_TARGET);
    expect(stderr).toContain("install your system's package");
    expect(stderr).toContain(`This ran with Rust 1.999.0. The project is tested with Rust ${RUST_VERSION}.`);
  });
});

test("an inner npm does not inherit the user's allow-scripts", () => {
  const machine = { programs: { npm: 'echo "[$npm_config_allow_scripts]"' }, env: { npm_config_allow_scripts: 'a' } };
  const { stdout } = runOn(machine, "console.log(await (await import('./build/run.mjs')).run('npm', ['ci']))");
  expect(stdout.trim()).toBe('[]');
});

test('a listing leaves out the files of editors and file managers', () => {
  for (const name of ['b.ts', 'a.ts', '.DS_Store', '._a.ts', '.a.ts.swp', '.#a.ts', '#a.ts#', 'a.ts~', 'Thumbs.db'])
    writeFileSync(join(folder, name), '');
  expect(listFolder(folder)).toEqual(['a.ts', 'b.ts']);
});
