// Ways of keeping time. Each turns a node that uses the timers 'election' and 'heartbeat' into one that does not.

export type Clock = (source: string) => string;

/** The node's own `setTimer` and `clearTimer` go to `timers`, and only `wake` is called by the host. */
const withTimers =
  (timers: string): Clock =>
  (source) =>
    `${source.replace('export default class Raft', 'class Inner')}
export default class Raft extends Inner {
  constructor(ctx, saved) {
    const due = new Map();
    const timers = ${timers};
    super({ ...ctx, setTimer: timers.set, clearTimer: (name) => (timers.clear ?? due.delete).call(due, name) }, saved);
    this.wake = timers.wake;
    timers.start?.();
  }
  onTimer(name) {
    this.wake(name, (inner) => super.onTimer(inner));
  }
}`;

export const polling = (tickMs: number, tick = 'tick'): Clock =>
  withTimers(`{
    set: (name, ms) => due.set(name, ctx.now() + ms),
    start: () => ctx.setTimer('${tick}', ${tickMs}),
    wake(_, fire) {
      timers.start();
      for (const [name, ms] of [...due]) if (ms <= ctx.now() && due.get(name) === ms && due.delete(name)) fire(name);
    },
  }`);

export const CLOCKS: Record<string, Clock> = {
  'has one-shot timers with other names': (source) =>
    source.replaceAll("'election'", "'timeout'").replaceAll("'heartbeat'", "'ping'"),
  'polls a deadline every 10 ms': polling(10),
  'polls a deadline every 50 ms': polling(50),
  "polls a deadline from a tick named 'election'": polling(10, 'election'),
  'counts ticks': withTimers(`{
    set: (name, ms) => due.set(name, { ticks: Math.ceil(ms / 15) }),
    start: () => ctx.setTimer('tick', 15),
    wake(_, fire) {
      timers.start();
      for (const [name, left] of [...due]) if (--left.ticks <= 0 && due.get(name) === left && due.delete(name)) fire(name);
    },
  }`),
  'sleeps for a random time, then checks whether it heard a leader': withTimers(`{
    set: (name, ms) => (name === 'election' ? due.set(name, 'heard') : ctx.setTimer(name, ms)),
    clear: (name) => (name === 'election' ? due.delete(name) : ctx.clearTimer(name)),
    start() {
      if (due.has('election')) due.set('election', 'silent');
      ctx.setTimer('election', 150 + 150 * ctx.random());
    },
    wake(name, fire) {
      if (name !== 'election' || due.get(name) === 'silent') fire(name);
      if (name === 'election') timers.start();
    },
  }`),
  'sleeps until its deadline, and again if that has moved': withTimers(`{
    set: (name, ms) => (name === 'election' ? due.set(name, ctx.now() + ms) : ctx.setTimer(name, ms)),
    clear: (name) => (name === 'election' ? due.delete(name) : ctx.clearTimer(name)),
    start: () => ctx.setTimer('election', Math.max(0, (due.get('election') ?? ctx.now() + 100) - ctx.now())),
    wake(name, fire) {
      if (name !== 'election' || due.get(name) <= ctx.now()) fire(name);
      if (name === 'election') timers.start();
    },
  }`),
};
