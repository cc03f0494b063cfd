// The search with its data. It is downloaded when the field first gets the focus.

import entries from 'search-entries';
import { withPages } from './pages.js';
import { createSearch, type Result } from './search.js';

const searchLessons = createSearch(entries);

export const search = (query: string): Result => withPages(query, searchLessons(query));
