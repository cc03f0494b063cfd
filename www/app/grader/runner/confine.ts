// Chromium up to at least version 148 gives a `data:` worker the origin of its page, and so the site's storage.

/** Whatever reaches storage or other pages of an origin, and `Worker`, since a new worker would have it all again. */
const OF_THE_ORIGIN =
  /^(caches|indexedDB|navigator|fonts|BroadcastChannel|Notification|(Shared)?Worker|webkit.*FileSystem.*)$/;

/** Removes those from the worker's global object and its prototypes, before any of the learner's code runs. */
export function confine(scope: object): void {
  for (let owner: object | null = scope; owner; owner = Object.getPrototypeOf(owner))
    for (const name of Object.getOwnPropertyNames(owner))
      if (OF_THE_ORIGIN.test(name) && !Reflect.deleteProperty(owner, name))
        throw new Error(`${name} cannot be removed`);
}
