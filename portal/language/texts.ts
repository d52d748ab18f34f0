/** The texts of `locales/`. A browser loads one language, and of that only the parts that its views use. */
import type { MessageFormatElement } from "@formatjs/icu-messageformat-parser";
import { IntlMessageFormat } from "intl-messageformat";
import { findLanguage } from "#shared/languages";
import type { Messages } from "../locales/messages.d.ts";
import { applyLocale, language, locale } from "./language.ts";

/** Set by the build. */
declare const CATALOG_HASH: string;

/** By section and key. The build has parsed the messages that have placeholders. */
type Part = Record<string, Record<string, string | MessageFormatElement[]>>;

const sections = new Map<string, Record<string, unknown>>();
const parts = new Map<string, Promise<Part>>();
/** The locale that `setLocale` is changing to. */
let requested: string | undefined;

/** Call it at the top of a module. The result is empty until the module's view has been loaded, and follows the language. */
export function texts<S extends keyof Messages>(section: S): Readonly<Messages[S]> {
  if (!sections.has(section)) sections.set(section, {});
  return sections.get(section) as Messages[S];
}

/** `import("./view.tsx").then(withTexts)` */
export async function withTexts<T>(module: T): Promise<T> {
  await loadTexts();
  return module;
}

/** If the new language cannot be loaded, the old one stays. */
export function setLocale(next: string): void {
  requested = next;
  loadTexts().catch(() => {
    if (requested === next) requested = undefined;
  });
}

/** Fills the sections of all modules that have been imported so far. */
export async function loadTexts(): Promise<void> {
  const next = requested;
  const code = findLanguage(next ?? language()) ?? "en";
  const loaded = await Promise.all(
    [...sections.keys()].map((name) => loadPart(`${code}.${name.split("/")[0]}`)),
  );
  if (next !== requested || loaded.length < sections.size) return loadTexts();
  for (const [at, [name, section]] of [...sections].entries())
    for (const [key, message] of Object.entries(loaded[at]?.[name] ?? {}))
      section[key] = typeof message === "string" ? message : compile(message);
  if (next) applyLocale(next);
}

const compile = (message: MessageFormatElement[]) => (values: Record<string, string>) =>
  new IntlMessageFormat(message, locale()).format(values);

function loadPart(name: string): Promise<Part> {
  const part =
    parts.get(name) ??
    fetch(`/app/assets/texts.${name}.${CATALOG_HASH}.json`).then((response) => {
      if (!response.ok) throw new Error(`The texts ${name} could not be loaded.`);
      return response.json() as Promise<Part>;
    });
  parts.set(name, part);
  part.catch(() => parts.delete(name));
  return part;
}
