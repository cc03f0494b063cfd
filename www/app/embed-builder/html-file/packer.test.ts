import { expect, test } from 'vitest';
import { packFigure } from './packer.js';

test.for([
  ['src', 'runs/failover.json', 'otherFile'],
  ['controls', 'full', 'notFigure'],
  ['layout', 'lesson', 'notFigure'],
] as const)('a figure with %s="%s" is refused as %s', async ([name, value, problem]) => {
  const packing = packFigure({
    figure: { attributes: { [name]: value } },
    appearance: { lang: 'en', theme: 'light' },
    title: 'Failover',
    address: `#${name}=${value}`,
    image: { src: 'data:,', alt: 'Failover' },
  });
  await expect(packing).rejects.toMatchObject({ problem });
});
