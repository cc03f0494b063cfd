// Made by tools/scripts/site/build-briefs.ts.
declare module 'build-briefs' {
  type Markup = import('lit').TemplateResult;

  export interface Brief {
    name: string;
    title: string;
    summary: Markup;
    text: Markup;
    hints: Markup[];
    lessons: string[];
    rules: string[];
  }

  export interface Course {
    briefs: Record<import('../../../course/grader/types.js').Stage, Brief>;
    /** The topic of every lesson, by its id. */
    lessons: Map<string, string>;
    /** Every rule of the Algorithm panel, by its id. */
    rules: Map<string, { section: string | null; sentence: string }>;
  }

  const courses: Record<import('../../src/i18n/index.js').Language, Course>;
  export default courses;
}
