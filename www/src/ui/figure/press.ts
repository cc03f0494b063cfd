import { errand } from '../../errand.js';
import { type Order, toFile } from './write.js';

/** Makes a file of a figure. */
export const press = (order: Order): Promise<Blob> => errand('press', order, toFile);
