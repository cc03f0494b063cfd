declare module 'virtual:grader-worker' {
  /** worker.ts with all that it imports. */
  const script: string;
  export default script;
}
