/** The address of a lesson on the site at `home`, in the language with this tag. */
export const lessonUrl = (id: string, tag: string, home: URL): string =>
  new URL(`learn/${tag.startsWith('zh') ? 'zh/' : ''}${id}.html`, home).href;
