import { words } from "../language/language.ts";

const tooSoon = [
  "An invitation was sent less than a day ago. You can repeat it tomorrow.",
  "Die letzte Einladung ist noch keinen Tag alt. Morgen können Sie sie wiederholen.",
  "Запрошення надіслано менш ніж добу тому. Повторити можна завтра.",
] as const;

export const explain: Readonly<Record<string, string>> = words({
  INVITED_ALREADY: tooSoon,
  STAFF_INVITED_ALREADY: tooSoon,
  UNIT_NAME_TAKEN: [
    "The building already has a flat of this name.",
    "Im Gebäude gibt es schon eine Wohnung mit diesem Namen.",
    "У будинку вже є квартира з такою назвою.",
  ],
  UNIT_NAME_UNKNOWN: [
    "The building has no flat of this name. Write it as in your lease, or ask the management for a code.",
    "Im Gebäude gibt es keine Wohnung mit diesem Namen. Schreiben Sie ihn wie im Vertrag, oder bitten Sie die Verwaltung um einen Code.",
    "У будинку немає квартири з такою назвою. Напишіть її, як у договорі, або попросіть в управителя код.",
  ],
  RESIDENCY_EXISTS: [
    "You already live in this flat, or have asked to join it.",
    "Sie wohnen schon in dieser Wohnung oder haben es beantragt.",
    "Ви вже живете в цій квартирі або надіслали запит.",
  ],
  TOO_MANY_CLAIMS: [
    "Several of your requests were not confirmed. Please ask the management for a code.",
    "Mehrere Ihrer Anträge wurden nicht bestätigt. Bitten Sie die Verwaltung um einen Code.",
    "Кілька ваших запитів не підтверджено. Попросіть в управителя код.",
  ],
  CONTACT_EXISTS: [
    "This person is already listed for this flat.",
    "Diese Person ist für diese Wohnung schon eingetragen.",
    "Цю особу вже внесено до цієї квартири.",
  ],
  CONTACT_EMPTY: [
    "Enter a name or an e-mail address.",
    "Geben Sie einen Namen oder eine E-Mail-Adresse an.",
    "Вкажіть ім’я або електронну адресу.",
  ],
  CONTACT_CLAIMED: [
    "This person has already joined.",
    "Diese Person ist schon dabei.",
    "Ця особа вже приєдналася.",
  ],
  STAY_EMPTY: [
    "The last day must not be before the first.",
    "Der letzte Tag darf nicht vor dem ersten liegen.",
    "Останній день не може бути раніше за перший.",
  ],
  STAY_BEGUN: [
    "This person has moved in, so the first day can't be in the future.",
    "Die Person ist schon eingezogen; der erste Tag kann nicht in der Zukunft liegen.",
    "Особа вже заселилася, тому перший день не може бути в майбутньому.",
  ],
  ILLEGAL_RESIDENCY_STEP: [
    "Somebody has decided this meanwhile.",
    "Darüber wurde inzwischen schon entschieden.",
    "Щодо цього вже ухвалено рішення.",
  ],
});
