import { escapeRegExp } from "#backbone/basics";

/**
 * Returns a case-insensitive regular expression that matches strings containing `substring`. MongoDB can't use an index
 * for it, so the rest of the query must narrow the search to the documents of one building.
 */
export const toSubstringPattern = (substring: string): RegExp =>
  new RegExp(escapeRegExp(substring), "iu");
