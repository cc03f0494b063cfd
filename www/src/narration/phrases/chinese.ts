/**
 * Fills a Chinese template. Its spaces are meant to set off Latin names and keys, so a space that ends up between two
 * Chinese characters is removed.
 */
export function z(parts: TemplateStringsArray, ...values: (string | number)[]): string {
  const SPACE = '\uFDD1';
  return String.raw({ raw: parts.map((part) => part.replaceAll(' ', SPACE)) }, ...values)
    .replace(/(?<=[\p{Script=Han}）”])\uFDD1(?=\p{Script=Han})/gu, '')
    .replaceAll(SPACE, ' ');
}
