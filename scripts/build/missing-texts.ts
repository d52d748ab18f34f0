/** Finds the English texts that another language's catalogue lacks. */
import { readCatalog } from "#shared/catalog-files";
import { isBuiltIn } from "#shared/node/built-in-services";
import { listServiceNames } from "../../cli/supervisor/nodes.ts";

/** Returns each missing or empty text as `"key" in "section"`. */
export function findMissingTexts(folder: string, language: string): string[] {
  const translations = readCatalog(folder, language);
  return Object.entries(readCatalog(folder, "en")).flatMap(([section, messages]) =>
    Object.keys(messages)
      .filter((key) => messages[key] && !translations[section]?.[key])
      .map((key) => `"${key}" in "${section}"`),
  );
}

/**
 * Returns whether texts may stay untranslated, and so appear in English. That is allowed in a checkout with an added
 * domain, whose author may not know all our languages.
 */
export const allowsMissingTexts = (root: string): boolean =>
  !listServiceNames(root).every(isBuiltIn);
