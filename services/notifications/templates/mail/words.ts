/** The translated texts and the formatters that e-mails need, in addition to the short texts of the templates. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";
import {
  createDateFormatter,
  createMoneyFormatter,
  createPeriodFormatter,
  createTimeFormatter,
} from "../words.ts";

export type Label = keyof Messages["mail/labels"];

export interface MailTexts {
  /** Returns the greeting for a reader. Pass an empty name if it is unknown. */
  readonly greeting: (name: string) => string;
  readonly labels: Messages["mail/labels"];
  readonly debtKinds: Messages["statement/kinds"];
  readonly priority: (priority: string) => string;
  readonly when: ReturnType<typeof createPeriodFormatter>;
  readonly at: ReturnType<typeof createTimeFormatter>;
  readonly on: ReturnType<typeof createDateFormatter>;
  readonly sum: ReturnType<typeof createMoneyFormatter>;
  /** The translated sentences. Times and amounts must be formatted before they are passed to a sentence. */
  readonly say: Messages["mail/sentences"];
}

export function createMailTexts(language: Language): MailTexts {
  const translations = messages(language);
  const { day, yourTime } = translations.formats;
  return {
    greeting: (name) => translations.mail.greeting({ name, hasName: Boolean(name) }),
    labels: translations["mail/labels"],
    debtKinds: translations["statement/kinds"],
    priority: (priority) => translations.mail.priority({ priority }),
    when: createPeriodFormatter(language, day, yourTime),
    at: createTimeFormatter(language, day),
    on: createDateFormatter(language, day),
    sum: createMoneyFormatter(language),
    say: translations["mail/sentences"],
  };
}
