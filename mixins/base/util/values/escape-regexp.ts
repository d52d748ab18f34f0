/**
 * Escapes a text for a regular expression of JavaScript or MongoDB. `RegExp.escape` is missing in Node 20, and writes
 * escapes such as `\u2028` that MongoDB rejects.
 */
export const escapeRegExp = (text: string): string =>
  text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
