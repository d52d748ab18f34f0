/**
 * Removes unused CSS rules. The portal uses only a small part of Bootstrap, and browsers should not have to load the
 * rest.
 */

/** Matches a rule in minified CSS that has no nested rules, and captures its selectors. */
const RULE = /(?<=[{}])([^{}@]+)\{[^{}]*\}/g;

/**
 * Removes the rules that need a class which never appears in `code`. A computed name such as `btn-${kind}` counts as a
 * use of all classes that begin with `btn-`.
 */
export function dropUnusedRules(css: string, code: string): string {
  const words = new Set(code.match(/[\w-]+/g));
  const prefixes = [...words].filter((word) => word.endsWith("-"));
  const isUsed = (name: string): boolean =>
    words.has(name) || prefixes.some((prefix) => name.startsWith(prefix));
  // A selector is checked only up to its first bracket, because a class in brackets, as in `:not(.active)`, doesn't
  // have to be used for the selector to match.
  const canMatch = (selector: string): boolean =>
    (selector.split(/[([]/)[0]?.match(/(?<=\.)[a-z][\w-]*/g) ?? []).every(isUsed);
  return css.replace(RULE, (rule, selectors: string) =>
    selectors.split(",").some(canMatch) ? rule : "",
  );
}
