// The command `new`.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CommandError } from '../../../bin/command.mjs';
import { UsageError } from '../../../bin/input.mjs';

/** @import { Values } from '../../../bin/command.mjs' */

export const operand = { kind: 'folder' };

export const options = {
  language: { value: 'NAME', help: 'The language of the new project: rust, go or js' },
};

export const help = {
  usage: 'DIR --language rust|go|js',
  description: `Writes a project for your own Raft node into DIR, which must be new, or empty but for hidden files.`,
  example: 'my-raft --language rust',
};

/** The folder cannot take a project. Nothing was written. */
export class NewError extends CommandError {}

const TEMPLATES = fileURLToPath(new URL('../../../build', import.meta.url));

/** The file in which the learner writes. */
const NODES = new Map([
  ['rust', 'src/node.rs'],
  ['go', 'node.go'],
  ['js', 'my-raft.js'],
]);

const ALIASES = new Map([
  ['rs', 'rust'],
  ['golang', 'go'],
  ['javascript', 'js'],
]);

/** The shell for each language of a README's code blocks. */
const WINDOWS_SHELLS = new Map([
  ['powershell', 'PowerShell'],
  ['bat', 'Command Prompt'],
  ['sh', 'Git Bash'],
]);

/** Version control, editors and file managers leave hidden entries in a folder that looks empty. Windows hides two by name. */
const HIDDEN = /^(\.|(thumbs\.db|desktop\.ini)$)/i;

/**
 * Writes a project for a learner's node, and returns what to do next.
 *
 * @param {string} folder
 * @param {Values<typeof options>} values
 * @param {NodeJS.Platform} [platform]
 * @returns {string}
 */
export function run(folder, { language: given = '' }, platform = process.platform) {
  const language = ALIASES.get(given.toLowerCase()) ?? given.toLowerCase();
  const node = NODES.get(language);
  if (!node) throw new UsageError(`new needs --language rust, go or js${given && `, not "${given}"`}`);
  if (existsSync(folder) && !statSync(folder).isDirectory())
    throw new NewError(`${folder} is a file: name a new folder`);
  const entries = existsSync(folder) ? readdirSync(folder) : [];
  // The project has a .gitignore of its own, and no other hidden file.
  const obstacle = entries.find((name) => !HIDDEN.test(name) || name.toLowerCase() === '.gitignore');
  if (obstacle)
    throw new NewError(
      `${folder} is not empty (it has ${obstacle}), and nothing was written: name a new or empty folder`,
    );
  copyTemplate(join(TEMPLATES, language), folder);
  if (language === 'js') copyFileSync(join(TEMPLATES, 'starter.js'), join(folder, node));
  return `Wrote a project to ${folder}. Write your node in ${node}; README.md has the details. In that folder, run:

${commandsFor(platform, readFileSync(join(folder, 'README.md'), 'utf8'))}`;
}

/**
 * Copies file by file. On Windows, the `cpSync` of some versions of Node fails silently if a path is not ASCII.
 *
 * @param {string} from
 * @param {string} to
 */
function copyTemplate(from, to) {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from).filter((name) => !HIDDEN.test(name))) {
    const source = join(from, name);
    // npm leaves a file called .gitignore out of the package.
    const target = join(to, name === 'gitignore' ? '.gitignore' : name);
    if (statSync(source).isDirectory()) copyTemplate(source, target);
    else copyFileSync(source, target);
  }
}

/**
 * The commands of a README. Windows does not say which shell is in use, so it gets every form, with its shell's name.
 *
 * @param {NodeJS.Platform} platform
 * @param {string} readme
 * @returns {string}
 */
function commandsFor(platform, readme) {
  const blocks = readme.replaceAll('\r\n', '\n').matchAll(/```(\w+)\n([^`]*)\n```/g);
  const commands = new Map([...blocks].map(([, syntax, lines = '']) => [syntax, lines.replace(/^/gm, '  ')]));
  if (platform !== 'win32' || !commands.has('powershell')) return commands.get('sh') ?? '';
  return [...WINDOWS_SHELLS].map(([syntax, shell]) => `In ${shell}:\n${commands.get(syntax)}`).join('\n\n');
}
