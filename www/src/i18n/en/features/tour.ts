/** Strings of the tour for first-time users. */
export const tour = {
  step: (step: number, of: number): string => `Tour · ${step} of ${of}`,
  skip: 'Skip',
  back: 'Back',
  next: 'Next',
  done: 'Done',
  again: 'Take the tour',
  steps: {
    play: [
      'Run the cluster',
      'This button plays and pauses the run, and so does Space. Every moving shape is a message.',
    ],
    crash: [
      'Crash the leader',
      'Select the leader and choose Crash. As the run plays, the others time out and hold an election.',
    ],
    lookBack: [
      'Go back in time',
      'Drag to any earlier moment. Acting there starts a new branch, and the old one is kept.',
    ],
    rules: ['Turn off a rule', 'Each rule of Raft has a switch. Turn one off, and a checker reports what goes wrong.'],
    why: ['Ask why', 'Under Events, click any event to see its causes.'],
    share: [
      'Share the run',
      'A link replays the whole run with your actions. Press ? for the shortcuts and this tour.',
    ],
  } satisfies Record<string, [title: string, text: string]>,
};
