// Which node a tab runs. Two tabs with one id could vote twice in a term, so a Web Lock guards each id.

export const VOTERS = [1, 2, 3];

/** Prefix of the locks, the channels and the databases. Copies of the site on one origin form separate clusters. */
export const CLUSTER = `raft-tabs:${new URL('.', location.href).pathname}`;

const lockOf = (id: number) => `${CLUSTER}${id}`;

/** The nodes that some tab runs. */
export async function runningNodes(): Promise<number[]> {
  const { held = [] } = await navigator.locks.query();
  return VOTERS.filter((id) => held.some(({ name }) => name === lockOf(id)));
}

/** Takes the first free id of `candidates`, or waits for one. The tab keeps it until it closes. */
export async function claim(candidates: number[], onWait: () => void): Promise<number> {
  let claimed: number | undefined;
  const request = (id: number, options: LockOptions) =>
    new Promise<number | null>((resolve, reject) => {
      navigator.locks
        .request(lockOf(id), options, (lock) => {
          if (!lock || claimed !== undefined) return resolve(null);
          claimed = id;
          resolve(id);
          return new Promise(() => {});
        })
        .catch(reject);
    });

  for (const id of candidates) if ((await request(id, { ifAvailable: true })) !== null) return id;
  onWait();
  // Only the first lock to be granted is kept; the others are released as soon as they are granted.
  return (await Promise.race(candidates.map((id) => request(id, {})))) as number;
}
