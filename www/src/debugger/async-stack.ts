// The build puts this file on the debugger's ignore list, so that its frames do not stand between the labels.

interface Task {
  run<T>(work: () => T): T;
}

/** Runs `work` with one async frame per label, the last label on top. Only Chromium has such frames; other browsers just run it. */
export function withAsyncStack<T>(labels: readonly string[], work: () => T): T {
  const { createTask } = console as { createTask?: (name: string) => Task };
  if (!createTask) return work();
  let task: Task = { run: (first) => first() };
  // A task's parent is the task in which it was created.
  for (const label of labels) task = task.run(() => createTask(label));
  return task.run(work);
}
