import { errorsOf } from '../../engine/error.js';

/** The errors of recorded runs. */
export const RECORDED = {
  recordedRunNotJson: ['invalidRecordedRun', 'this recorded run is not valid JSON; it may have been cut short'],
  recordedRunTooLarge: ['tooLarge', 'a recorded run has at most {characters} characters and {steps} steps'],
  recordedRunVersion: [
    'unsupportedVersion',
    'this recorded run has version {version}, but this build reads only version {known}',
  ],
  noSuchRecordedStep: ['unknownMoment', 'this recorded run has the steps 0 to {max}, not {step}'],
  onlyRaftRecorded: ['unsupportedByDesign', 'only a run of Raft can be recorded'],
} as const;

export const recordedError = errorsOf(RECORDED);
