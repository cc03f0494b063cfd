// What the option `hide` leaves out of a sequence diagram. What a caption points at stays.

import type { Run } from '../../engine/run.js';
import { chooseRows, type StoryFacts } from '../../scenario/presentation/hidden-rows.js';
import { hides } from '../../scenario/presentation/hide.js';
import { type Highlight, hasClient, targetsOf } from '../../scenario/presentation/highlight.js';
import type { Story } from '../../scenario/presentation/story.js';
import { captionTargets, readStoryFacts } from '../../scenario/presentation/story-facts.js';
import type { ClientItem } from './client-trace.js';
import type { Context } from './rows.js';
import type { Message, Trace } from './trace.js';

export interface Hidden {
  /** The servers without a column. */
  servers: number[];
  hasMessage(message: Message): boolean;
  hasClientItem(item: ClientItem): boolean;
}

/** `pointed` has the messages that each caption points at. */
export function hiddenIn({ items }: Trace, pointed: Message[][], context: Context): Hidden {
  const { run, story, highlight } = context;
  const targets = [...highlight, ...captionTargets(run, story)];
  const clientItems = items.filter((item) => 'operation' in item);
  const wrongAnswers = clientItems.flatMap((item) =>
    item.kind === 'response' && item.finding ? item.operation.id : [],
  );
  const stays = ({ operation }: ClientItem) =>
    wrongAnswers.includes(operation.id) || hasClient(targets, operation.client);

  const unwanted = unwantedServers(context);
  const endsOf = ({ data }: Message) => [data.from, data.to];
  const isAmong = (ids: number[]) => (message: Message) => endsOf(message).some((id) => ids.includes(id));
  // A highlight without a route needs a hidden server only if it would otherwise point at nothing.
  const needed = new Set([
    ...pointed.filter((messages) => messages.every(isAmong(unwanted))).flatMap((messages) => messages.flatMap(endsOf)),
    ...clientItems.filter(stays).map(({ server }) => server),
  ]);
  const servers = unwanted.filter((id) => !needed.has(id));
  return {
    servers,
    hasMessage: isAmong(servers),
    hasClientItem: (item) => !stays(item) && (hides(highlight, 'clients') || servers.some((id) => id === item.server)),
  };
}

function unwantedServers({ run, story, highlight, moves }: Context): number[] {
  if (!story || moves || !namesServer(highlight)) return [];
  const facts = factsOf(run, story);
  return chooseRows(highlight, { ...facts, targets: [...facts.targets, ...targetsOf(highlight, 'messages')] })
    .hiddenIds;
}

const namesServer = (highlight: Highlight): boolean =>
  targetsOf(highlight, 'hidden').some(({ what }) => typeof what === 'number');

const known = new WeakMap<Story, StoryFacts>();

/** The facts that choose the columns. They cover the whole story, so that a picture of any caption has the figure's columns. */
function factsOf(run: Run, story: Story): StoryFacts {
  const facts = known.get(story) ?? readStoryFacts(run, story, false);
  known.set(story, facts);
  return facts;
}
