/** Made by scripts/lib/search-entries.mjs. */
declare module 'search-entries' {
  const entries: import('./search.js').Entry[];
  export default entries;
}
