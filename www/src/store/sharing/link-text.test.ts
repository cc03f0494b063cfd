// A link to a run of a built-in scenario is short, and brings the words with it all the same.
// @module-tag basic

import { describe, expect, test } from 'vitest';
import { openCluster } from '../../../testing/open-cluster.js';
import { testSample } from '../../../testing/sample.js';
import { decodeLink } from '../../engine/formats/link.js';
import { Cluster } from '../../engine.js';
import { scenarioNames } from '../sources/scenarios.js';
import { LONG_LINK } from './addresses.js';
import { linkToRun, recordingIn } from './link-text.js';

/** The address of a site, and what is selected. */
const AROUND = 'https://raft-playground.example/playground/'.length + '&select=S1'.length;

async function played(scenario: string, rule?: 'on' | 'off'): Promise<Cluster> {
  const cluster = await openCluster({ scenario, rule });
  cluster.advance(20_000, { maxSteps: 3_000 });
  return cluster;
}

describe('links to runs of built-in scenarios', () => {
  testSample(scenarioNames())('%s: are short, and open as the same run with the same words', async (name) => {
    const cluster = await played(name);
    const link = await linkToRun(cluster.save());
    expect(link.length + AROUND).toBeLessThan(LONG_LINK);
    expect(link).toContain(`&words=${name}`);
    const again = await openCluster({ src: `${link}&select=S2` });
    expect(again.scenario()).toEqual(cluster.scenario());
    expect(again.stateHash()).toBe(cluster.stateHash());
    expect(again.traceHash()).toBe(cluster.traceHash());
    for (const one of [cluster, again]) one.dispose();
  });

  test('with a rule switched keep the words, and the switch', async () => {
    const cluster = await played('figure-8', 'off');
    const link = await linkToRun(cluster.save());
    expect(link.length + AROUND).toBeLessThan(LONG_LINK);
    const again = await openCluster({ src: link });
    expect(again.scenario()).toEqual(cluster.scenario());
    expect(again.scenario().cluster?.rules?.commitCurrentTermOnly).toBe(false);
  });

  test('are runs of their own: without the words, or with the name of another scenario, they are the same run', async () => {
    const cluster = await played('figure-8');
    const link = await linkToRun(cluster.save());
    for (const other of [link.replace(/&.*/, ''), link.replace(/&.*/, '&words=split-brain'), `${link}x`]) {
      const again = await openCluster({ src: other });
      expect(again.traceHash()).toBe(cluster.traceHash());
      expect(again.scenario().script?.length).toBe(cluster.scenario().script?.length);
      expect(again.scenario().script?.[1]?.caption).toBeUndefined();
    }
  });

  test('carry all their words when these are not the ones of the built-in scenario', async () => {
    const scenario = { ...(await played('figure-8')).scenario(), question: { en: 'What do you see?' } };
    const recording = (await Cluster.fromScenario(scenario)).save();
    const link = await linkToRun(recording);
    expect(link).not.toContain('&');
    expect(await decodeLink(link)).toBe(recording);
    expect(await recordingIn(link)).toBe(recording);
  });
});
