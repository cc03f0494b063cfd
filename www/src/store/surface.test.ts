import { expect, test } from 'vitest';
import { SURFACES, type Surface, type SurfaceName } from './surface.js';

type Offer = keyof Surface;

const OFFERS = Object.keys(SURFACES.post) as Offer[];

/** What `name` offers that `other` does not, or in another way. */
const beyond = (name: SurfaceName, other: SurfaceName): Offer[] =>
  OFFERS.filter((offer) => SURFACES[name][offer] && SURFACES[name][offer] !== SURFACES[other][offer]);

const FOR_READERS: Offer[] = ['hasStepper', 'showsComingCaption', 'explainsOnPointing'];

test.each<[name: SurfaceName, other: SurfaceName, gains: Offer[], loses: Offer[]]>([
  ['film', 'post', ['paintsRowsAsPicture'], []],
  ['firstPage', 'post', ['marksEvents', 'servesDebugEngine'], FOR_READERS],
  [
    'lesson',
    'post',
    ['marksEvents', 'ring', 'logs', 'hasLegend', 'checksEachMoment', 'checksAnswers', 'foldsSource', 'canAct'],
    [...FOR_READERS, 'linksToSandbox', 'announcesGoTo', 'ring', 'logs', 'shrinksDrawings', 'diagramShowsStory'],
  ],
  ['secondRun', 'lesson', ['diagramShowsStory'], ['hasLegend', 'checksEachMoment', 'canAct']],
  ['challenge', 'lesson', [], ['thinsMessages']],
  ['build', 'embedded', [], ['hasRoundRing', 'checksAnswers', 'isSandbox', 'hasActionBar', 'hasTour']],
  ['site', 'embedded', ['ownsPage', 'servesDebugEngine'], []],
])('how %s differs from %s', (name, other, gains, loses) => {
  expect({ gains: beyond(name, other), loses: beyond(other, name) }).toEqual({ gains, loses });
});

test.each(['post', 'film', 'firstPage', 'lesson', 'secondRun', 'challenge'] as const)(
  '%s offers nothing for which the store would need its live store',
  (name) => {
    const { keepsEarlierRun, continuesMembership, announcesForks } = SURFACES[name];
    expect([keepsEarlierRun, continuesMembership, announcesForks]).not.toContain(true);
  },
);
