// The search with its data. It is downloaded when the field first gets the focus.

import entries from 'search-entries';
import { createSearch } from './search.js';

export const search = createSearch(entries);
