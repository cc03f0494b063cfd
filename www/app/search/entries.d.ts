/** Made by tools/scripts/site/search-entries.mjs. */
declare module 'search-entries' {
  const entries: import('./search.js').Entry[];
  export default entries;
}
