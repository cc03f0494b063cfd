import { errorsOf } from '../engine/error.js';

/** The errors of the text form. */
export const TEXT_FORM = {
  textFormTooLong: ['tooLarge', 'the text form has at most {max} characters, not {got}'],
  textRunTooLong: ['tooLarge', 'this run is too long for the text form; use shorter waits or fewer servers'],
  tooManyTextLines: ['invalidScenario', 'the text form has at most {max} lines'],
  textLineTooLong: ['invalidScenario', 'a line has at most {max} characters'],
  noSuchCommand: ['invalidScenario', 'there is no command "{word}"'],
  notCommandOrCaption: ['invalidScenario', 'there is no command "{word}" (a caption starts with >)'],
  unexpectedWord: ['invalidScenario', 'unexpected "{word}" (example: {example})'],
  incompleteLine: ['invalidScenario', 'the line is incomplete (example: {example})'],
  notAnInteger: ['invalidScenario', '"{word}" is not a whole number from {min} to {max}'],
  notATime: ['invalidScenario', '"{word}" is not a time from 0ms to {max}'],
  notAServer: ['invalidScenario', '"{word}" is not a server such as S1'],
  notARule: ['invalidScenario', 'there is no rule "{word}"'],
  setTwice: ['invalidScenario', '"{word}" is set twice'],
  startOfServer: ['invalidScenario', '"start" takes a caption number or a time'],
  badTimeouts: ['invalidScenario', 'timeouts are at least {min}, the shorter one first'],
  builtInExtended: ['invalidScenario', 'a built-in scenario takes no more actions or captions'],
  notInCluster: ['invalidScenario', 'there is no server S{server}; they are S1 to S{count}'],
  namedTwice: ['invalidScenario', 'S{server} is named twice'],
  oneGroup: ['invalidScenario', 'a partition needs two groups, separated by |'],
  nobodyWins: ['invalidScenario', 'no server can win an election here'],
  targetCannotWin: ['invalidScenario', 'S{server} cannot win an election here'],
  cannotWin: ['invalidScenario', 'S{server} cannot win an election here (to show the attempt: timeout S{server})'],
  alreadyMember: ['invalidScenario', 'S{server} is already a member'],
  notMember: ['invalidScenario', 'S{server} is not a member'],
  cannotAdd: ['invalidScenario', 'the leader cannot add S{server} here'],
  cannotRemove: ['invalidScenario', 'the leader cannot remove S{server} here'],
} as const;

export const textError = errorsOf(TEXT_FORM);
