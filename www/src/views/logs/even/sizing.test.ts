import { expect, test } from 'vitest';
import type { LogState } from '../../../scenario/presentation/log-cells.js';
import { ColumnSizer, type Room } from './sizing.js';
import { wrap } from './wrap.js';

const LAPTOP: Room = { widthPx: 422, hasSpareHeight: true };
const PHONE: Room = { widthPx: 308, hasSpareHeight: false };
const CROWDED: Room = { widthPx: 422, hasSpareHeight: false };

/** One log, with this label at index 5. */
const stateWith = (label: string): LogState =>
  ({ rows: [{ log: { entries: [{ index: 5, term: 1 }] }, labels: new Map([[5, [label]]]) }] }) as unknown as LogState;

function sizerWith(label: string): ColumnSizer {
  const sizer = new ColumnSizer();
  sizer.measure(stateWith(label));
  return sizer;
}

test.each([
  ['x=1', LAPTOP, 7, 2],
  ['x=1', PHONE, 5, 1],
  ['learner S6', LAPTOP, 7, 2],
  ['learner S6', PHONE, 4, 1],
  ['learner S6', CROWDED, 5, 1],
  ['balance=100', LAPTOP, 7, 2],
  ['balance=100', PHONE, 3, 1],
  ['balance=100', CROWDED, 4, 1],
  ['username=bob', PHONE, 3, 1],
  ['balance:alice=1100', LAPTOP, 5, 2],
  ['balance:alice=1100', PHONE, 4, 2],
  ['balance:alice=1100', CROWDED, 5, 2],
])('%s in %o gives %i columns of %i lines', (label, room, columns, lineCount) => {
  expect(sizerWith(label).fit(room)).toEqual({ columns, lineCount });
});

test('a label stays on one line for as long as all entries fit', () => {
  const sizer = sizerWith('fruit=ripe');
  const linesWith = (entries: number) => wrap('fruit=ripe', 1, 2, LAPTOP.widthPx / sizer.fit(LAPTOP, entries).columns);
  expect(linesWith(2)).toEqual(['fruit=ripe']);
  expect(linesWith(7)).toEqual(['fruit', '=ripe']);
});

test.each([40, 500])('a command of %i characters gets the widest column', (length) => {
  const sizer = sizerWith(`x=${'a'.repeat(length)}`);
  expect(sizer.fit(LAPTOP).columns).toBe(4);
  expect(sizer.fit(PHONE).columns).toBe(3);
  expect(sizer.measure(stateWith(`x=${'a'.repeat(length)}`))).toBe(false);
});

test.each([
  ['email=alice@example.com', 'email=adam@example.com'],
  ['primary=db-east.example.com', 'primary=db-west.example.com'],
  ['primary=192.168.1.10', 'primary=192.168.2.10'],
  ['account:alice=1200000', 'account:alice=1500000'],
  ['order:1001:status=shipped', 'order:1002:status=shipped'],
  ['owner=payment-service-worker-101', 'owner=payment-service-worker-201'],
  ['收货地址=北京市海淀区中关村', '收货地址=北京市朝阳区中关村'],
])('%s and %s look different', (one, other) => {
  for (const room of [LAPTOP, PHONE, CROWDED]) {
    const { columns, lineCount } = sizerWith(one).fit(room);
    const drawn = (label: string): string[] => wrap(label, 1, lineCount, Math.floor(room.widthPx / columns));
    expect(drawn(one)).not.toEqual(drawn(other));
  }
});

test('the columns recover once narrow ones would not show a long label, and the rows keep their height', () => {
  const sizer = sizerWith('balance:bob=300');
  sizer.forget(10, PHONE);
  expect(sizer.fit(PHONE)).toEqual({ columns: 4, lineCount: 2 });
  sizer.forget(11, PHONE);
  expect(sizer.fit(PHONE)).toEqual({ columns: 5, lineCount: 2 });
});
