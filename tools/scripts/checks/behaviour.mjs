// What a build does with an input, without its wording. Releases record these outcomes, and the tests compare with them.

/** @typedef {import('../../../www/src/engine.js').Cluster} Cluster */

/**
 * The parts of a build that are observed.
 *
 * @typedef {object} Build
 * @property {typeof import('../../../www/src/engine.js').Cluster} Cluster
 * @property {import('../../../www/src/workshop.js').Workshop} workshop
 * @property {(text: string) => Promise<object>} compile From the text form to a scenario.
 */

/** @type {Record<string, (build: Build, input: any) => Promise<object>>} */
const OBSERVERS = {
  /** The story that a text tells. */
  async text({ Cluster, compile }, text) {
    const cluster = await Cluster.fromScenario(JSON.stringify(await compile(text)));
    try {
      cluster.runScript();
      return storyOf(cluster);
    } finally {
      cluster.dispose();
    }
  },

  /** How given logs are read, and whether Raft can reach them. */
  async logs({ workshop }, text) {
    const { logs, reachability } = await workshop.analyzeLogs(text);
    return { logs: logs.map(({ terms }) => terms.join(' ')), verdict: reachability.verdict };
  },
};

/**
 * Resolves to `null` if the build refuses the input with a typed error.
 *
 * @param {Build} build
 * @param {string} kind
 * @param {unknown} input
 * @returns {Promise<object | null>}
 */
export async function observe(build, kind, input) {
  const observer = OBSERVERS[kind];
  if (!observer) throw new Error(`there is no kind of input named ${kind}`);
  try {
    return await observer(build, input);
  } catch (error) {
    const { code } = /** @type {{ code?: string }} */ (error);
    if (code === undefined || code === 'panic') throw error;
    return null;
  }
}

/** @param {Cluster} cluster */
function storyOf(cluster) {
  const elections = cluster.lastEvents({ kinds: ['becomeLeader'], limit: 1_000 });
  return {
    leaders: elections.sort((a, b) => a.timeMs - b.timeMs).map(({ server }) => server),
    servers: cluster.view().servers.map(({ id, status, currentTerm }) => {
      const { lastIncludedIndex, entries } = cluster.log(id);
      return `${status}, term ${currentTerm}, after ${lastIncludedIndex}: ${entries.map(({ term }) => term).join(' ')}`;
    }),
    clients: cluster.history().map(({ kind, outcome, value }) => `${kind} ${value ?? '-'} ${outcome}`),
  };
}
