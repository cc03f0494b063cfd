declare module '*/curriculum.yaml' {
  const curriculum: import('../../scripts/lib/course.mjs').Curriculum;
  export default curriculum;
}
