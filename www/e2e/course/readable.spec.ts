// The picture and the whole text of every step of every lesson, and the opening of every puzzle, can be read on a phone and on a laptop.

import { describe, expect, test } from 'vitest';
import { readPuzzles } from '../../../tools/scripts/site/challenge-files.mjs';
import { readCurriculum } from '../../../tools/scripts/site/course.mjs';
import { readLesson } from '../../../tools/scripts/site/lesson-files.mjs';
import { learnPath } from '../../../tools/scripts/site/page.mjs';
import { challengeHash } from '../../app/challenges/address.js';
import { useSite } from '../support/harness.js';
import { unreadable } from './readable.js';
import { offScreen } from './readable-step.js';
import { placesOf, walkLesson, walkPuzzle } from './readable-walk.js';

const site = useSite();
const SCREENS = [
  { width: 390, height: 664 },
  { width: 360, height: 740 },
  { width: 1366, height: 660 },
];
const LESSONS = readCurriculum().chapters.flatMap(({ lessons }) => lessons);
const SETTINGS = SCREENS.flatMap((viewport) => (['en', 'zh'] as const).map((language) => ({ viewport, language })));

describe.for(SETTINGS)('at $viewport.width px in $language', ({ viewport, language }) => {
  const isPhone = viewport.width < 500;
  const locale = language === 'zh' ? 'zh-CN' : 'en-US';
  const options = { viewport, locale, isMobile: isPhone, hasTouch: isPhone, reducedMotion: 'reduce' } as const;
  const isFirst = viewport === SCREENS[0] && language === 'en';
  const tier = (isQuick: boolean) => ({ tags: ['chromium', ...(isFirst ? (isQuick ? ['quick'] : []) : ['nightly'])] });

  for (const id of LESSONS)
    test(`the lesson ${id} can be read`, tier(id === 'figure-8'), async () => {
      const { page } = await site.visit(learnPath(id, language), options);
      await expect(walkLesson(page, id)).resolves.toEqual([]);
    });

  for (const { id } of readPuzzles())
    test(`the puzzle ${id} can be read`, tier(false), async () => {
      const { page } = await site.visit(`challenges.html${challengeHash(id)}`, options);
      await expect(walkPuzzle(page)).resolves.toEqual([]);
    });
});

test('the walk visits both takeaways of a pair, and their comparison', () => {
  const endings = placesOf(readLesson('split-brain')).filter(({ at }) => typeof at === 'string');
  expect(endings.map(({ run, at }) => `${run} ${at}`)).toEqual(['main takeaway', 'main outcomes', 'main/off takeaway']);
});

test('the check of a step finds what is not on the screen', { tags: ['chromium'] }, async () => {
  const { page } = await site.visit(`${learnPath('split-brain', 'en')}#step=2`, {
    viewport: { width: 390, height: 664 },
  });
  const needs = { text: '.shown [aria-current] .step p', targets: ['client:a', 'S1#3'] };
  await expect.poll(() => page.evaluate(offScreen, needs)).toEqual([]);
  await page.locator('[data-marked]').evaluate((tab) => {
    tab.removeAttribute('data-marked');
    document.querySelector('.reading')?.scrollTo(0, 0);
    document.querySelector<HTMLElement>('.controls > .next')?.style.setProperty('translate', '0 100px');
  });
  await expect
    .poll(() => page.evaluate(offScreen, needs))
    .toEqual([
      'the highlight S1#3 is neither on the screen nor behind a marked tab',
      'the text is not whole on the screen',
      'the main button is not on the screen',
    ]);
});

test('the measurement finds each kind of fault', { tags: ['chromium'] }, async () => {
  const { page } = await site.visit('about:blank');
  const server = (id: number, x: number, labels: string) =>
    `<g part="node" data-server="${id}" transform="translate(${x} 50)"><circle class="shape" r="15"/></g>
     <g class="labels" transform="translate(${x} 50)">${labels}</g>`;
  await page.evaluate(
    (html) => {
      document.body.attachShadow({ mode: 'open' }).innerHTML = html;
    },
    `<svg class="ring-slot" width="300" height="150" font-size="12">
       ${server(1, 50, '<text class="name" x="-8">S1</text><text class="word" x="25" y="12">Leader</text>')}
       ${server(2, 100, '')}
       <text y="120">first</text><text x="5" y="122">second</text>
     </svg>
     <p style="font-size: 16px; zoom: 0.5">zoomed</p><p class="highlighted">x=…</p>
     <p class="log-cell highlighted" data-at="1:2:2"><span class="entry">2</span></p>`,
  );
  await expect
    .poll(() => page.evaluate(unreadable))
    .toEqual([
      'S1 and S2 are 50 px apart',
      '"Leader" covers S2',
      'S2 shows no name',
      'S2 shows no role',
      '"first" covers "second"',
      '"zoomed" has 8.0 px',
      'the highlighted "x=…" is cut short',
      'the highlighted entry 1:2:2 shows no name',
    ]);
});
