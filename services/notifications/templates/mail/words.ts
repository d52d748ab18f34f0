/** What e-mails need of a language, in addition to the short texts of the templates. */
import type { Language } from "#shared/languages";
import { type Messages, messages } from "#shared/messages";
import { date, moment, money, slot } from "../words.ts";

export type Label = keyof Messages["mail/labels"];

export interface MailWords {
  /** @param name empty: unknown */
  readonly greeting: (name: string) => string;
  readonly labels: Messages["mail/labels"];
  readonly debtKinds: Messages["statement/kinds"];
  readonly priority: (priority: string) => string;
  readonly when: ReturnType<typeof slot>;
  readonly at: ReturnType<typeof moment>;
  readonly on: ReturnType<typeof date>;
  readonly sum: ReturnType<typeof money>;
  /** Their values are formatted already. */
  readonly say: Messages["mail/sentences"];
}

export function mailWords(language: Language): MailWords {
  const all = messages(language);
  const { day, yourTime } = all.formats;
  return {
    greeting: (name) => all.mail.greeting({ name, hasName: Boolean(name) }),
    labels: all["mail/labels"],
    debtKinds: all["statement/kinds"],
    priority: (priority) => all.mail.priority({ priority }),
    when: slot(language, day, yourTime),
    at: moment(language, day),
    on: date(language, day),
    sum: money(language),
    say: all["mail/sentences"],
  };
}
