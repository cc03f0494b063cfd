import type { RuleName, RuleView } from '../index.js';

/** The rules in which the presets differ. Paper Raft is the extended Raft paper; Production adds two rules of the dissertation. */
export const PRESETS = {
  paper: { preVote: false, checkQuorum: false },
  production: { preVote: true, checkQuorum: true },
} satisfies Record<string, Partial<Record<RuleName, boolean>>>;

export type Preset = keyof typeof PRESETS;

/** A cluster that is made with a preset has this many servers in reserve, for "Add server". */
export const SPARES = 4;

export const isPreset = (name: string): name is Preset => Object.hasOwn(PRESETS, name);

/** The rules that have to be switched to get a preset. */
export function differences(preset: Preset, rules: readonly RuleView[]): RuleView[] {
  const wanted: Partial<Record<RuleName, boolean>> = PRESETS[preset];
  return rules.filter(({ name, on }) => wanted[name] === !on);
}
