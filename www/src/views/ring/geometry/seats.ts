// The order of the servers in free play and in posts. It depends only on the partition, so a link or a rewind shows the same picture.

/** With more sides than this, only one order of the sides is tried. */
const MAX_SIDES = 5;

const permutations = <T>(items: readonly T[]): T[][] =>
  items.length < 2
    ? [[...items]]
    : items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]));

/** Seats each side together. It moves as few servers as possible, and those as little as possible. */
export function seatBySide(groups: readonly (readonly number[])[]): number[] {
  const home = groups.flat().sort((a, b) => a - b);
  const count = home.length;
  const [first = [], ...others] = groups;
  let best = { seats: home, cost: Number.POSITIVE_INFINITY };
  for (const order of groups.length > MAX_SIDES ? [others] : permutations(others)) {
    const row = [first, ...order].flatMap((side) => side.map(() => side));
    for (let turn = 0; turn < count; turn++) {
      const belongs = (id: number, seat: number) => row[(seat + turn) % count]?.includes(id);
      const movers = home.filter((id, seat) => !belongs(id, seat));
      let cost = movers.length * count ** 2;
      const seats = home.map((id, seat) => {
        if (belongs(id, seat)) return id;
        const [mover = id] = movers.splice(
          movers.findIndex((other) => belongs(other, seat)),
          1,
        );
        const way = Math.abs(home.indexOf(mover) - seat);
        cost += Math.min(way, count - way);
        return mover;
      });
      if (cost < best.cost) best = { seats, cost };
    }
  }
  return best.seats;
}
