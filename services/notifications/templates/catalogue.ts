/** Fills the messages of `shared/locales` with the variables of a template. */
import { mapValues } from "#shared/catalog-files";
import { getDangerAdvice } from "#shared/danger/advice";
import type { Language } from "#shared/languages";
import { messages } from "#shared/messages";
import type { Money } from "#shared/money";
import { DANGER_TEMPLATES, type DangerVariables } from "./danger.ts";
import { mailWords } from "./mail/words.ts";
import type { Catalogue, Slot, Template, Text } from "./templates.ts";

const TIMES = new Set(["expiresAt", "dueAt", "lastAt", "until", "from", "to"]);

const isMoney = (value: unknown): value is Money =>
  typeof value === "object" && value !== null && "currency" in value;

/**
 * What a template's messages can use: each variable, formatted; `hasName` for a variable `name`; `dueAtDay` for a time
 * `dueAt`; and `when` for the period from `startsAt` to `endsAt`.
 */
export function toValues(
  template: Template,
  variables: object,
  language: Language,
): Record<string, unknown> {
  const { at, on, sum, when } = mailWords(language);
  const zone = "timeZone" in variables ? String(variables.timeZone) : "UTC";
  const values: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(variables)) {
    values[name] = isMoney(value) ? sum(value) : value;
    values[`has${name.charAt(0).toUpperCase()}${name.slice(1)}`] = Boolean(value);
    // `to` can also be a status, which stays as it is.
    if (value && TIMES.has(name))
      Object.assign(values, { [name]: at(value, zone), [`${name}Day`]: on(value, zone) });
  }
  if ("startsAt" in variables) values.when = when(variables as Slot);
  if (!(template in DANGER_TEMPLATES)) return values;
  const { name, now } = getDangerAdvice(
    (variables as DangerVariables["danger_advice"]).reason,
    language,
  );
  return { ...values, danger: name, advice: now };
}

export function createCatalogue(language: Language): Catalogue {
  const all = messages(language);
  const { title, intro } = all["mail/digest"];
  return {
    write(template: Template, variables: object): Text {
      const values = toValues(template, variables, language);
      const section: Record<string, string | ((values: never) => string)> =
        all[`notifications/${template}`];
      const {
        title = "",
        body = "",
        ...more
      } = mapValues(section, (message) =>
        typeof message === "string" ? message : message(values as never),
      );
      return { title, body, ...more };
    },
    mail: mailWords(language),
    open: all.mail.open,
    unsubscribe: (url) => all.mail.unsubscribe({ url }),
    digest: (count) => ({ title: title({ count }), intro }),
    page: {
      topics: all["unsubscribe/topics"],
      ask: (topic) => all.unsubscribe.ask({ topic }),
      button: all.unsubscribe.button,
      done: (topic) => all.unsubscribe.done({ topic }),
    },
  };
}
