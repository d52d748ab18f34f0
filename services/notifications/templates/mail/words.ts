/** The translated texts and the formatters that e-mails need, in addition to the short texts of the templates. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";
import {
  createDateFormatter,
  createMoneyFormatter,
  createPeriodFormatter,
  createTimeFormatter,
} from "../format.ts";

export type Label = keyof Messages["mail/labels"];

export interface MailTexts {
  /** Returns the greeting for a reader. Pass an empty name if it is unknown. */
  readonly greeting: (name: string) => string;
  readonly labels: Messages["mail/labels"];
  readonly debtKinds: Messages["statement/kinds"];
  readonly priority: (priority: string) => string;
  readonly formatPeriod: ReturnType<typeof createPeriodFormatter>;
  readonly formatTime: ReturnType<typeof createTimeFormatter>;
  readonly formatDate: ReturnType<typeof createDateFormatter>;
  readonly formatMoney: ReturnType<typeof createMoneyFormatter>;
  /** The translated sentences. Times and amounts must be formatted before they are passed to a sentence. */
  readonly sentences: Messages["mail/sentences"];
}

export function createMailTexts(language: Language): MailTexts {
  const translations = messages(language);
  const { day, yourTime } = translations.formats;
  return {
    greeting: (name) => translations.mail.greeting({ name, hasName: Boolean(name) }),
    labels: translations["mail/labels"],
    debtKinds: translations["statement/kinds"],
    priority: (priority) => translations.mail.priority({ priority }),
    formatPeriod: createPeriodFormatter(language, day, yourTime),
    formatTime: createTimeFormatter(language, day),
    formatDate: createDateFormatter(language, day),
    formatMoney: createMoneyFormatter(language),
    sentences: translations["mail/sentences"],
  };
}
