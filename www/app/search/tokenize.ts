/** Splits a text into words. Chinese has no spaces, so it is split into overlapping pairs of characters. */
export function tokenize(text: string): string[] {
  const runs = text.match(/\p{Script=Han}+|(?:(?!\p{Script=Han})[\p{L}\p{N}])+/gu) ?? [];
  return runs.flatMap((run) => {
    const characters = [...run];
    if (characters.length === 1 || !/\p{Script=Han}/u.test(run)) return run;
    return characters.slice(1).map((character, i) => characters[i] + character);
  });
}
