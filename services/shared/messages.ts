/** The texts of notifications, e-mails and PDFs, from `locales/`. A language is read when it is first needed. */
import { fileURLToPath } from "node:url";
import { IntlMessageFormat } from "intl-messageformat";
import {
  findPlaceholders,
  type Message,
  mapValues,
  parseCatalog,
} from "./catalog-files.ts";
import { findLanguage, type Language } from "./languages.ts";
import type { Messages } from "./locales/messages.d.ts";

export type { Messages };

const FOLDER = fileURLToPath(new URL("locales", import.meta.url));
const loaded = new Map<Language, Messages>();

/** @param locale one without a catalogue gets English */
export function messages(locale: string | undefined): Messages {
  const language = findLanguage(locale) ?? "en";
  const all =
    loaded.get(language) ??
    (mapValues(parseCatalog(FOLDER, language), (section) =>
      mapValues(section, (message) => compile(message, language)),
    ) as Messages);
  loaded.set(language, all);
  return all;
}

function compile(message: Message, language: Language): unknown {
  if (typeof message === "string") return message;
  // Notifications that an earlier release has stored can lack a value.
  const blanks = mapValues(Object.fromEntries(findPlaceholders(message)), () => "");
  let format: IntlMessageFormat | undefined;
  return (values: Record<string, string>) => {
    format ??= new IntlMessageFormat(message, language);
    return format.format({ ...blanks, ...values });
  };
}
