/** The portal uses a small part of Bootstrap, and every first view would load the rest. */

/** A rule without rules inside it, in minified CSS. */
const RULE = /(?<=[{}])([^{}@]+)\{[^{}]*\}/g;

/** Drops the rules that need a class which `code` never names. `btn-${kind}` names all classes that begin with `btn-`. */
export function dropUnusedRules(css: string, code: string): string {
  const words = new Set(code.match(/[\w-]+/g));
  const prefixes = [...words].filter((word) => word.endsWith("-"));
  const isNamed = (name: string): boolean =>
    words.has(name) || prefixes.some((prefix) => name.startsWith(prefix));
  // A class in brackets, as in `:not(.active)`, need not exist.
  const canMatch = (selector: string): boolean =>
    (selector.split(/[([]/)[0]?.match(/(?<=\.)[a-z][\w-]*/g) ?? []).every(isNamed);
  return css.replace(RULE, (rule, selectors: string) =>
    selectors.split(",").some(canMatch) ? rule : "",
  );
}
