declare module '*/curriculum.yaml' {
  const curriculum: import('../../tools/scripts/site/course.mjs').Curriculum;
  export default curriculum;
}
