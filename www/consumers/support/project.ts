// A project of somebody who uses the package.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, writeFile } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { inject, onTestFinished } from 'vitest';
import { ask, CommandFailed, run } from '../../../tools/scripts/build/run.mjs';
import { INSTALL, MANIFEST } from './tarball.js';

/** Nothing tells the tools that they run inside a test. They send no telemetry and look for no updates. */
const ENV = {
  NODE_ENV: '',
  VITEST: '',
  NO_COLOR: '1',
  ASTRO_TELEMETRY_DISABLED: '1',
  ASTRO_DISABLE_UPDATE_CHECK: 'true',
  NEXT_TELEMETRY_DISABLED: '1',
  NEXT_IGNORE_INCORRECT_LOCKFILE: '1',
  NO_UPDATE_NOTIFIER: '1',
};

export class Project {
  readonly folder: string;
  /** Where programs are looked for. */
  #path = process.env.PATH ?? '';

  private constructor(folder: string) {
    this.folder = folder;
  }

  /** A new project with the files of a folder of `apps/`, and no packages. */
  static async create(app?: string): Promise<Project> {
    const project = new Project(await mkdtemp(join(inject('scratch'), 'project-')));
    await writeFile(project.at('package.json'), MANIFEST);
    if (app) await cp(join(import.meta.dirname, '../apps', app), project.folder, { recursive: true });
    return project;
  }

  /** A new project in which the tarball and these tools are installed. */
  static async with(tools: string[], app?: string): Promise<Project> {
    const project = await Project.create(app);
    if (tools.length > 0) await project.run('npm', [...INSTALL, inject('tarball'), ...tools]);
    else await cp(inject('installed'), project.folder, { recursive: true, verbatimSymlinks: true });
    return project;
  }

  at(...parts: string[]): string {
    return join(this.folder, ...parts);
  }

  /** Resolves to what the program printed. The message of a failure has that too. */
  async run(program: string, args: string[], env: Record<string, string> = {}): Promise<string> {
    try {
      return await run(program, args, { cwd: this.folder, env: { ...ENV, PATH: this.#path, ...env } });
    } catch (error) {
      throw error instanceof CommandFailed ? new Error(`${error.message}\n${error.output}`) : error;
    }
  }

  /** Installs a program for this project only: from conda-forge if there is micromamba, and otherwise with `installer`. */
  async addProgram(conda: string, installer: (root: string) => [program: string, ...args: string[]]): Promise<void> {
    const root = await mkdtemp(join(inject('scratch'), 'program-')).then((folder) => join(folder, 'root'));
    const [program, ...args] = ask('micromamba', ['--version'])
      ? ['micromamba', 'create', '--yes', '--prefix', root, '--channel', 'conda-forge', conda]
      : installer(root);
    await this.run(program, args);
    this.#path = join(root, 'bin') + delimiter + this.#path;
  }

  /** Runs a command of an installed package. */
  tool(name: string, ...args: string[]): Promise<string> {
    return this.run(this.at('node_modules/.bin', name), args);
  }

  /** Starts a development server for the rest of the test, and resolves to the address that it prints. */
  serve(name: string, ...args: string[]): Promise<string> {
    const server = spawn(this.at('node_modules/.bin', name), args, {
      cwd: this.folder,
      env: { ...process.env, ...ENV },
    });
    const closed = once(server, 'exit');
    onTestFinished(async () => {
      server.kill();
      await closed;
    });
    return new Promise((resolve, reject) => {
      let output = '';
      const read = (chunk: Buffer) => {
        output += chunk;
        const [url] = output.match(/http:\/\/localhost:\d+(?=\D)/) ?? [];
        if (url) resolve(`${url}/`);
      };
      server.stdout.on('data', read);
      server.stderr.on('data', read);
      closed.then(() => reject(new Error(`${name} has ended:\n${output}`)), reject);
    });
  }
}
