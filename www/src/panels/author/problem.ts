/** What is wrong with a scenario, to be said in the language of the user. */
export type Wrong =
  | { kind: 'json' }
  | { kind: 'tooLarge'; bytes: number; max: number }
  | { kind: 'unknown'; field: string }
  | { kind: 'missing'; field: string }
  | { kind: 'type'; wanted: string[]; found: string }
  /** As JSON. */
  | { kind: 'oneOf'; values: string[] }
  | { kind: 'least' | 'most' | 'items'; limit: number }
  | { kind: 'shape' }
  /** In English. */
  | { kind: 'engine'; message: string };

/** One mistake, for the list of them. */
export interface Problem {
  /** As the engine writes it: `script[3].do.server`; empty: the whole text. */
  path: string;
  /** From 1; 0: nobody looks at the text. */
  line: number;
  from: number;
  to: number;
  wrong: Wrong;
}
