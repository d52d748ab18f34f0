/** The texts about a provider's visit, in all languages. */
import type { Text } from "./template.ts";
import type { Visit, VisitTemplate } from "./visits.ts";
import { lines, slot } from "./words.ts";

interface Words {
  when: ReturnType<typeof slot>;
  /** Instead of a name. */
  somebody: string;
  booked: (number: number, who: string) => string;
  moved: (number: number, who: string) => string;
  cancelled: (number: number, who: string) => string;
  letIn: string;
  needless: string;
}

function textsOf(words: Words): Record<VisitTemplate, (visit: Visit) => Text> {
  const text =
    (title: Words["booked"], advice: string) =>
    ({ number, name, ...time }: Visit): Text => ({
      title: title(number, name ?? words.somebody),
      body: lines(words.when(time), advice),
    });
  return {
    visit_booked: text(words.booked, words.letIn),
    visit_moved: text(words.moved, words.letIn),
    visit_cancelled: text(words.cancelled, words.needless),
  };
}

export const VISIT_TEXTS = {
  en: textsOf({
    when: slot("en", "d LLL yyyy", "your time"),
    somebody: "a firm",
    booked: (number, who) => `Ticket ${number}: ${who} is coming`,
    moved: (number, who) => `Ticket ${number}: ${who} is coming at another time`,
    cancelled: (number, who) => `Ticket ${number}: ${who} is not coming`,
    letIn:
      "Please see that they can get in. If the time does not suit, say so in the ticket.",
    needless: "Nobody has to be there at that time.",
  }),
  de: textsOf({
    when: slot("de", "d. MMMM yyyy", "Ihre Zeit"),
    somebody: "Eine Firma",
    booked: (number, who) => `Meldung ${number}: ${who} kommt`,
    moved: (number, who) => `Meldung ${number}: ${who} kommt zu einem anderen Termin`,
    cancelled: (number, who) => `Meldung ${number}: ${who} kommt nicht`,
    letIn:
      "Bitte sorgen Sie für Zugang. Wenn der Termin nicht passt, schreiben Sie es in die Meldung.",
    needless: "Zu diesem Termin muss niemand da sein.",
  }),
  uk: textsOf({
    when: slot("uk", "d MMMM yyyy", "за вашим часом"),
    somebody: "виконавець",
    booked: (number, who) => `Заявка ${number}: прийде ${who}`,
    moved: (number, who) => `Заявка ${number}: ${who} прийде в інший час`,
    cancelled: (number, who) => `Заявка ${number}: ${who} не прийде`,
    letIn:
      "Будь ласка, забезпечте доступ. Якщо час не підходить, напишіть про це в заявці.",
    needless: "У цей час нікому не потрібно бути на місці.",
  }),
};
