/**
 * Loads the translations in `locales/`. The browser downloads only one language, and only those parts of its catalogue
 * that the opened views use.
 */
import type { MessageFormatElement } from "@formatjs/icu-messageformat-parser";
import { IntlMessageFormat } from "intl-messageformat";
import { findLanguage } from "#shared/languages";
import type { Messages } from "../locales/messages.d.ts";
import { applyLocale, language, locale } from "./language.ts";

/** The hash in the file names of the catalogue's parts. The build inserts its value. */
declare const CATALOG_HASH: string;

/**
 * One downloaded part of a catalogue: its messages by section and key. The build has already parsed messages with
 * placeholders.
 */
type CatalogPart = Record<string, Record<string, string | MessageFormatElement[]>>;

const sections = new Map<string, Record<string, unknown>>();
const catalogParts = new Map<string, Promise<CatalogPart>>();
/** The locale that `setLocale` is changing to. */
let requestedLocale: string | undefined;

/**
 * Returns the translations of one section of the catalogue. Call it at the top of a module. The returned object is
 * empty until `loadTexts` fills it, and is refilled when the language changes.
 */
export function texts<S extends keyof Messages>(section: S): Readonly<Messages[S]> {
  if (!sections.has(section)) sections.set(section, {});
  return sections.get(section) as Messages[S];
}

/** Waits for the translations that a dynamically imported module needs. Usage: `import("./view.tsx").then(withTexts)`. */
export async function withTexts<T>(module: T): Promise<T> {
  await loadTexts();
  return module;
}

/** Loads the translations of another language, and then switches to it. If loading fails, the current language stays. */
export function setLocale(newLocale: string): void {
  requestedLocale = newLocale;
  loadTexts().catch(() => {
    if (requestedLocale === newLocale) requestedLocale = undefined;
  });
}

/** Loads the translations for all sections that the modules imported so far have requested with `texts`. */
export async function loadTexts(): Promise<void> {
  const newLocale = requestedLocale;
  const code = findLanguage(newLocale ?? language()) ?? "en";
  const loadedParts = await Promise.all(
    [...sections.keys()].map((name) => loadPart(`${code}.${name.split("/")[0]}`)),
  );
  if (newLocale !== requestedLocale || loadedParts.length < sections.size)
    return loadTexts();
  for (const [index, [name, section]] of [...sections].entries())
    for (const [key, message] of Object.entries(loadedParts[index]?.[name] ?? {}))
      section[key] = typeof message === "string" ? message : compile(message);
  if (newLocale) applyLocale(newLocale);
}

const compile = (message: MessageFormatElement[]) => (values: Record<string, string>) =>
  new IntlMessageFormat(message, locale()).format(values);

function loadPart(name: string): Promise<CatalogPart> {
  const part =
    catalogParts.get(name) ??
    fetch(`/app/assets/texts.${name}.${CATALOG_HASH}.json`).then((response) => {
      if (!response.ok) throw new Error(`The texts ${name} could not be loaded.`);
      return response.json() as Promise<CatalogPart>;
    });
  catalogParts.set(name, part);
  part.catch(() => catalogParts.delete(name));
  return part;
}
