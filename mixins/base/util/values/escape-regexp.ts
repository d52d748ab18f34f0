/**
 * Escapes a text for a regular expression of JavaScript or MongoDB. `RegExp.escape` writes escapes
 * such as `\u2028` that MongoDB rejects.
 */
export const escapeRegExp = (text: string): string =>
  text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");
