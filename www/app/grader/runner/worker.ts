// The grader in its worker. The learner's code runs in this realm, so the page trusts nothing that is sent from here.

import { grade } from '../../../../course/grader/grade.js';
import { record } from '../../../../course/grader/record.js';
import { replayToCall } from '../../../../course/grader/replay.js';
import { confine } from './confine.js';
import type { Reply, Request } from './protocol.js';

function answer(request: Request, onProgress: (progress: unknown) => void): unknown {
  switch (request.type) {
    case 'grade':
      return grade(request.source, { ...request.options, onProgress });
    case 'record':
      return record(request.source, request.trial);
    case 'debug':
      return replayToCall(request.source, request.trial, request.call);
  }
}

self.onmessage = ({ ports: [port] }) => {
  if (!port) return;
  const reply = (type: Reply['type'], value: unknown) => port.postMessage(JSON.stringify({ type, value }));
  port.onmessage = ({ data }: MessageEvent<Request>) => {
    try {
      confine(self);
      const result = answer(data, (progress) => reply('progress', progress));
      reply('result', result);
    } catch (error) {
      reply('error', String(error));
    }
  };
};
