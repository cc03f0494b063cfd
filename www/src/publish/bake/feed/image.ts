// The image that stands for a block in a feed.

import { createHash } from 'node:crypto';
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import type { Attributes } from '../../markdown/markup.js';
import { recordElement } from '../../markdown/recorder.js';
import { drawAnimation, drawPictures, PictureError } from '../../picture/picture-renderer.js';

/** Keeps images between runs. A key must not outlive the version of the package. */
export interface ImageCache {
  read(key: string): string | undefined;
  write(key: string, svg: string): void;
}

export interface Image {
  /** Its path in the folder of the figures. */
  name: string;
  svg: string;
  alternative: string;
}

/** The figure's film, or its still if it cannot have one. It throws if the figure has a mistake. */
export async function imageOf(attributes: Attributes, cache: ImageCache): Promise<Image> {
  const key = JSON.stringify(attributes);
  const known = cache.read(key);
  const svg = known ?? (await draw(attributes));
  if (known === undefined) cache.write(key, svg);
  const title = parseXml(svg).root?.children.find((node) => node instanceof XmlElement && node.name === 'title');
  const name = `images/${createHash('sha256').update(svg).digest('hex').slice(0, 12)}.svg`;
  return { name, svg, alternative: (title as XmlElement).text };
}

async function draw(attributes: Attributes): Promise<string> {
  const figure = { attributes, recording: await recordElement(attributes, { allEvents: false }) };
  const { pictures } = await drawAnimation(figure, {}).catch((error) => {
    if (error instanceof PictureError) return drawPictures(figure, {});
    throw error;
  });
  return pictures[0]?.svg as string;
}
