// The set-up on other machines. Each test runs it in a process whose path has only stand-ins for the programs.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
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

const RUST = { cargo: 'echo cargo 1.999.0', rustc: 'echo rustc 1.999.0' };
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
  const CHOSEN = "console.log('toolchain:', process.env.RUSTUP_TOOLCHAIN)";
  const CHOOSE = `await requireRust(); ${CHOSEN}`;
  const ADD_TARGET = "await requireRust(); await (await import('./build/wasm-target.mjs')).ensureWasmTarget()";
  const WASM = 'wasm32-unknown-unknown';
  const COMPLETE = 'rustc cargo manifest wasm';
  const INSTALL_TESTED = `rustup toolchain install ${RUST_VERSION} --profile minimal --target ${WASM} --no-self-update`;
  const UNINSTALL = `\`rustup toolchain uninstall ${RUST_VERSION}\``;
  const marker = (pid: number) => `raft-playground-installing-${pid}`;
  const markers = () => readdirSync(folder).filter((name) => name.includes('installing'));
  /** The calls that would download or change something. */
  const changes = (calls: string) => calls.match(/^rustup (?!which|show|\w+ list).*/gm) ?? [];

  /**
   * The path is rustup's home too. A toolchain is a file there that lists its parts, and the default is `stable`.
   * `during` is a shell command that runs in the middle of an install.
   */
  function withRustup({
    own = '1.999.0',
    stable = COMPLETE,
    tested = '',
    name = RUST_VERSION,
    why = 'default',
    isOnline = true,
    rustc = 'rustc',
    during = ':',
    testedRustc = 'other',
  } = {}) {
    if (stable) writeFileSync(join(folder, 'stable.toolchain'), `${stable}\n`);
    if (tested) writeFileSync(join(folder, `${name}.toolchain`), `${tested}\n`);
    const common = `cd "$PATH"; name=\${RUSTUP_TOOLCHAIN:-stable}
      for word; do [ "$last" = --toolchain ] && name=$word; last=$word; done
      has() { [ -e $name.toolchain ] && read parts < $name.toolchain && case $parts in *$1*) ;; *) false ;; esac; }
      download() { ${isOnline} || { echo 'error: no connection' >&2; exit 1; }; echo 'info: downloading' >&2; }`;
    const proxy = (program: string) => `${common}
      [ -e $name.toolchain ] || [ "$RUSTUP_AUTO_INSTALL" = 0 ] || rustup toolchain install $name unseen
      has ${program} || exit 1
      case $2 in
        sysroot) echo "$PATH/sysroot" ;;
        target-libdir) has wasm && echo "$PATH" ;;
        *) [ $1 = --version ] || [ $1 = -vV ] || { echo "compiled by $name"; exit 1; }
           if [ $name = stable ]; then echo ${program} ${own}; else echo ${program} ${RUST_VERSION}.0; fi ;;
      esac`;
    return {
      cc: '',
      npm: '',
      other: 'echo /other',
      cargo: proxy('cargo'),
      rustc: proxy('rustc'),
      rustup: `${common}
        case "$1 $2" in
          'show home') echo "$PATH" ;;
          'show active-toolchain') echo 'stable (${why})' ;;
          which*) has $2 && if [ $3 ]; then echo '${testedRustc}'; else echo ${rustc}; fi ;;
          'toolchain list') for file in *.toolchain; do echo \${file%.toolchain}-host; done ;;
          'target list') has manifest && echo host && if has wasm; then echo ${WASM}; fi ;;
          'toolchain install') download; echo cargo > $3.toolchain; ${during}; echo ${COMPLETE} > $3.toolchain ;;
          *add) download; echo ${COMPLETE} > $name.toolchain ;;
        esac`,
    };
  }

  test.for([
    ['another Rust', COMPLETE],
    ['no toolchain', ''],
  ])("with %s, the tested Rust is installed, and rustup's progress is shown", ([, stable]) => {
    const { stdout, stderr, calls } = runOn({ programs: withRustup({ stable }) }, CHOOSE);
    expect(stdout).toMatch(new RegExp(`Installing Rust ${RUST_VERSION}, .*toolchain: ${RUST_VERSION}\n`, 's'));
    expect(stderr).toBe('info: downloading\n');
    expect(changes(calls)).toEqual([INSTALL_TESTED]);
    expect(markers()).toEqual([]);
  });

  test.for([RUST_VERSION, `${RUST_VERSION}.0`, `${RUST_VERSION}.1`])(
    'an installed %s is used, also instead of an old Rust',
    (name) => {
      const { stdout, calls } = runOn({ programs: withRustup({ own: '1.70.0', tested: COMPLETE, name }) }, CHOOSE);
      expect(stdout).toContain(`toolchain: ${name}\n`);
      expect(changes(calls)).toEqual([]);
    },
  );

  test.for([
    [`${RUST_VERSION}.0`, `using the tested ${RUST_VERSION}`, RUST_VERSION],
    ['1.999.0', 'could not switch', undefined],
  ])("with a toolchain's own folder on the path, the Rust that runs is named: %s", ([version, note, toolchain]) => {
    const bin = join(folder, 'bin');
    mkdirSync(bin);
    for (const name of ['cargo', 'rustc'])
      writeFileSync(join(bin, name), `#!/bin/sh\necho ${name} ${version}\n`, { mode: 0o755 });
    const programs = { ...withRustup({ tested: COMPLETE, testedRustc: join(bin, 'rustc') }), ...RUST };
    const cargo = "console.log((await import('./build/run.mjs')).ask('cargo', ['--version']))";
    const { stdout } = runOn({ programs }, `${CHOOSE}; ${cargo}`);
    expect(stdout).toContain(note);
    expect(stdout).toContain(`toolchain: ${toolchain}\ncargo ${version}\n`);
  });

  test('a tested Rust without the target is given it', () => {
    const { stdout, calls } = runOn({ programs: withRustup({ tested: 'rustc cargo manifest' }) }, CHOOSE);
    expect(stdout).toContain(`toolchain: ${RUST_VERSION}\n`);
    expect(changes(calls)).toEqual([`rustup target add ${WASM} --toolchain ${RUST_VERSION}`]);
  });

  test('nothing is said if the active Rust is the tested one', () => {
    expect(runOn({ programs: withRustup({ own: `${RUST_VERSION}.1` }) }, CHOOSE).stdout).toBe('toolchain: undefined\n');
  });

  test.for([
    ['Downloads are off', {}, { RUSTUP_AUTO_INSTALL: '0' }],
    ['Downloads are off', { tested: 'rustc cargo manifest' }, { RUSTUP_AUTO_INSTALL: '0' }],
    ['You have selected', { tested: COMPLETE }, { RUSTUP_TOOLCHAIN: 'stable' }],
    ['You have selected', { tested: COMPLETE, why: 'directory override for here' }, {}],
    ['does not come from rustup', { tested: COMPLETE, rustc: 'other' }, {}],
    [UNINSTALL, { tested: 'rustc manifest wasm' }, {}],
    [UNINSTALL, { tested: 'cargo manifest wasm' }, {}],
    [UNINSTALL, { tested: 'rustc cargo wasm' }, {}],
  ] as const)("the user's Rust stays, and one line says: %s", ([reason, rustup, env]) => {
    const { status, stdout, stderr, calls } = runOn({ programs: withRustup(rustup), env }, `${ADD_TARGET}; ${CHOSEN}`);
    expect([status, stderr]).toEqual([0, '']);
    expect(stdout.match(/using 1\.999\.0 .*/g)).toEqual([expect.stringContaining(reason)]);
    expect(stdout).toMatch(/toolchain: (undefined|stable)/);
    expect(changes(calls)).toEqual([]);
  });

  test.for([
    ['the toolchain', ''],
    ['the target', 'rustc cargo manifest'],
  ])("if the download of %s fails, rustup's error is shown, and the user's Rust builds", ([, tested]) => {
    const { status, stdout, stderr } = runOn({ programs: withRustup({ tested, isOnline: false }) }, ADD_TARGET);
    expect([status, stderr]).toEqual([0, 'error: no connection\n']);
    expect(stdout).toMatch(/using 1\.999\.0 .*RUSTUP_AUTO_INSTALL=0 skips.*\n✓ wasm target: ready/);
  });

  test.for([
    [{}, []],
    [{ RUSTUP_AUTO_INSTALL: '1' }, [INSTALL_TESTED]],
  ] as const)("rustup's setting refuses the download, unless the variable allows it: %j", ([env, expected]) => {
    writeFileSync(join(folder, 'settings.toml'), 'version = "12"\nauto_install = "disable"\n');
    const { stdout, calls } = runOn({ programs: withRustup(), env }, CHOOSE);
    expect(changes(calls)).toEqual(expected);
    expect(stdout.includes('rustup set auto-install disable')).toBe(expected.length === 0);
  });

  test.for([
    ['could not install', { isOnline: false }, {}],
    ['Downloads are off', {}, { RUSTUP_AUTO_INSTALL: '0' }],
    [UNINSTALL, { tested: 'cargo' }, {}],
    [UNINSTALL, { tested: 'rustc' }, { RUSTUP_TOOLCHAIN: RUST_VERSION }],
  ] as const)('without a Rust to keep, no other is downloaded, and the error says: %s', ([reason, rustup, env]) => {
    const { status, stderr, calls } = runOn({ programs: withRustup({ ...rustup, stable: '' }), env }, CHOOSE);
    expect([status, stderr]).toEqual([1, expect.stringContaining(reason)]);
    expect(calls).not.toContain('unseen');
  });

  test("if rustup's cargo and rustc are not on the path, the error says so", () => {
    const { cargo, rustc, ...programs } = withRustup({ stable: '' });
    expect(runOn({ programs }, CHOOSE).stderr).toContain('are not on the path');
  });

  test.for([
    ['a complete Rust', COMPLETE, /using 1\.999\.0 .*Another command.*\n✓ wasm target: ready/],
    ['a Rust without the target', 'rustc cargo manifest', /✗ wasm target.*\nAnother command .* try again/],
    ['no Rust', '', /^No working Rust was found\. Another command .* try again/],
  ] as const)('during an install, a second command with %s installs nothing', ([, stable, expected]) => {
    const url = (file: string) => pathToFileURL(at('tools/scripts/build', file));
    writeFileSync(
      join(folder, 'second.mjs'),
      `import { main } from '${url('step.mjs')}'; import { setUp } from '${url('setup.mjs')}'; main(setUp);`,
    );
    const during = `'${process.execPath}' second.mjs > second.log 2>&1`;
    const { stdout, calls } = runOn({ programs: withRustup({ stable, during }) }, CHOOSE);
    expect(readFileSync(join(folder, 'second.log'), 'utf8')).toMatch(expected);
    expect(changes(calls)).toEqual([INSTALL_TESTED]);
    expect(stdout).toContain(`toolchain: ${RUST_VERSION}\n`);
  });

  test('no component is added while another command installs', () => {
    writeFileSync(join(folder, marker(process.pid)), '');
    const code = "await (await import('./build/prerequisites.mjs')).ensureRustComponents()";
    const { stderr, calls } = runOn({ programs: withRustup() }, code);
    expect(stderr).toContain(`Another command (process ${process.pid})`);
    expect(changes(calls)).toEqual([]);
  });

  test('after an interrupted install, the marker is ignored, and the toolchain is neither used nor completed', () => {
    const programs = withRustup({ during: 'kill -INT $PPID; exit 1' });
    expect(runOn({ programs }, CHOOSE).signal).toBe('SIGINT');
    expect(markers()).toHaveLength(1);
    const { stdout, calls } = runOn({ programs }, CHOOSE);
    expect(stdout).toMatch(new RegExp(`using 1\\.999\\.0 .*${UNINSTALL}`));
    expect([changes(calls), markers()]).toEqual([[], []]);
  });

  test('an install of the package downloads no Rust', () => {
    const env = { npm_config_local_prefix: folder };
    const { stdout, calls } = runOn({ programs: withRustup(), env }, "await import('./prepare.mjs')");
    expect(stdout).toContain('using 1.999.0');
    expect(changes(calls)).toEqual([]);
  });

  test('`npm run test:dist` compiles with the tested Rust', () => {
    const pretendBuilt = `(await import('node:fs')).default.existsSync = () => true;
      (await import('node:module')).syncBuiltinESMExports();`;
    const programs = withRustup({ tested: COMPLETE });
    const { stderr } = runOn({ programs }, `${pretendBuilt} await import('./test-dist.mjs')`);
    expect(stderr).toContain(`compiled by ${RUST_VERSION}\n`);
  });

  test("if the selected Rust cannot get the target, rustup's error is shown, and the advice names that toolchain", () => {
    const programs = withRustup({ tested: 'rustc cargo manifest', isOnline: false });
    const { stdout, stderr } = runOn({ programs, env: { RUSTUP_TOOLCHAIN: RUST_VERSION } }, ADD_TARGET);
    expect(stdout).toContain('error: no connection');
    expect(stderr).toContain(`rustup target add ${WASM} --toolchain ${RUST_VERSION}`);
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
