/** The templates for a report of danger, in all languages. They ignore preferences and quiet hours. */
import { adviceOn } from "#shared/danger/advice";
import type { Danger } from "#shared/danger/kinds";
import { CHANNELS } from "../channels/schemas.ts";
import type { TemplateDef, Text } from "./template.ts";

export interface DangerVariables {
  danger_advice: { number: number; reason: Danger };
  /** `place`: the building and the unit. */
  danger_alert: { number: number; reason: Danger; title: string; place: string };
}
type DangerTemplate = keyof DangerVariables;
type DangerTexts = { [T in DangerTemplate]: (variables: DangerVariables[T]) => Text };

export const DANGER_TEMPLATES: Readonly<Record<DangerTemplate, TemplateDef>> = {
  danger_advice: { topic: "emergencies", channels: ["in_app", "email", "push"] },
  danger_alert: { topic: "emergencies", channels: CHANNELS },
};

export const DANGER_SAMPLES: DangerVariables = {
  danger_advice: { number: 7, reason: "gas" },
  danger_alert: {
    number: 7,
    reason: "gas",
    title: "Odd smell in the kitchen",
    place: "Rose House, B 2.01",
  },
};

interface Words {
  advice: (danger: string) => string;
  raised: (number: number) => string;
  alert: (number: number) => string;
  check: string;
}

const textsOf = (locale: string, words: Words): DangerTexts => ({
  danger_advice: ({ number, reason }) => {
    const { name, now } = adviceOn(reason, locale);
    return { title: words.advice(name), body: `${now}\n\n${words.raised(number)}` };
  },
  danger_alert: ({ number, reason, title, place }) => {
    const what = [adviceOn(reason, locale).name, place].filter((one) => one !== "");
    return {
      title: `${words.alert(number)}: ${title}`,
      body: `${what.join(": ")}. ${words.check}`,
    };
  },
});

export const dangerTexts = {
  en: textsOf("en", {
    advice: (danger) => `${danger}: what to do now`,
    raised: (number) =>
      `Ticket ${number} is urgent, and the staff are being alerted. Do not wait for them if anybody is in danger.`,
    alert: (number) => `Danger, urgent ticket ${number}`,
    check: "Please check it now. If it is a false alarm, lower the ticket's priority.",
  }),
  de: textsOf("de", {
    advice: (danger) => `${danger}: was jetzt zu tun ist`,
    raised: (number) =>
      `Meldung ${number} ist dringend, das Personal wird alarmiert. Warten Sie nicht darauf, wenn jemand in Gefahr ist.`,
    alert: (number) => `Gefahr, dringende Meldung ${number}`,
    check: "Bitte prüfen Sie das sofort. Senken Sie bei einem Fehlalarm die Priorität.",
  }),
  uk: textsOf("uk", {
    advice: (danger) => `${danger}: що робити зараз`,
    raised: (number) =>
      `Заявка ${number} термінова, ми сповіщаємо персонал. Не чекайте на нього, якщо комусь загрожує небезпека.`,
    alert: (number) => `Небезпека, термінова заявка ${number}`,
    check: "Перевірте негайно. Якщо тривога хибна, знизьте пріоритет заявки.",
  }),
};
