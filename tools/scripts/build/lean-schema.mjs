// The schema of scenarios as the page needs it: who edits one is told what is wrong, not what everything means.

/** Leaves the descriptions out, which are most of it. */
export const leanSchema = {
  name: 'lean-schema',
  enforce: 'pre',
  apply: 'build',
  transform: (code, id) =>
    id.endsWith('scenario.schema.json')
      ? JSON.stringify(JSON.parse(code), (key, value) =>
          key === 'description' && typeof value === 'string' ? undefined : value,
        )
      : null,
};
