import { words } from "../../language/language.ts";

export const t = words({
  noneOpen: [
    "No request is open.",
    "Keine Anfrage ist offen.",
    "Поточних запитів немає.",
  ],
  none: [
    "There are no earlier requests.",
    "Es gibt keine früheren Anfragen.",
    "Минулих запитів немає.",
  ],
  offerArrived: ["Offer received", "Angebot erhalten", "Є пропозиція"],
  newRequest: ["New request", "Neue Anfrage", "Новий запит"],
  ask: ["Ask for an offer", "Angebot anfragen", "Запитати пропозицію"],
  handOver: ["Hand to a provider", "An Dienstleister vergeben", "Передати виконавцю"],
  askedAlready: ["Already asked", "Bereits angefragt", "Уже запитано"],
  nobody: [
    "There is no provider here who could be asked.",
    "Hier gibt es keinen Dienstleister, den Sie noch anfragen könnten.",
    "Тут немає виконавців, яким можна надіслати запит.",
  ],
  what: ["What is to be done?", "Was ist zu tun?", "Що потрібно зробити?"],
  whatHelp: [
    "Say when it would suit you. Asking costs nothing; contact details are shown only after booking.",
    "Nennen Sie auch Ihren Wunschtermin. Die Anfrage kostet nichts; Kontaktdaten werden erst nach der Buchung sichtbar.",
    "Вкажіть і зручний час. Запит безкоштовний; контакти видно лише після замовлення.",
  ],
  whom: [
    "Whom do you want to ask?",
    "Wen möchten Sie anfragen?",
    "Кому надіслати запит?",
  ],
  choose: [
    (most: number) =>
      `A request goes to 1 to ${most} providers. Please choose one service of each.`,
    (most) =>
      `Eine Anfrage geht an 1 bis ${most} Dienstleister. Bitte wählen Sie von jedem eine Leistung.`,
    (most) =>
      `Запит можна надіслати від 1 до ${most} виконавцям. Виберіть по одній послузі кожного.`,
  ],
  send: ["Send the request", "Anfrage senden", "Надіслати запит"],
  asked: ["Asked", "Angefragt", "Запитано"],
  providerAnswers: [
    "You will be notified when the provider answers.",
    "Sie werden benachrichtigt, sobald der Dienstleister antwortet.",
    "Ми повідомимо, коли виконавець відповість.",
  ],
  customerDecides: [
    "You will be notified when the customer answers.",
    "Sie werden benachrichtigt, sobald eine Antwort kommt.",
    "Ми повідомимо, коли замовник відповість.",
  ],
  rivals: [
    "Other providers that you have asked",
    "Weitere angefragte Dienstleister",
    "Інші запитані виконавці",
  ],
  offer: ["Offer", "Angebot", "Пропозиція"],
  total: ["Total", "Gesamt", "Разом"],
  withTax: [
    (rate: string) => `including ${rate} % VAT`,
    (rate) => `inkl. ${rate} % MwSt.`,
    (rate) => `з ПДВ ${rate} %`,
  ],
  duration: ["Duration", "Dauer", "Тривалість"],
  within: [
    (hours: string) => `${hours} within this time`,
    (hours) => `${hours} in diesem Zeitraum`,
    (hours) => `${hours} у межах цього часу`,
  ],
  validUntil: ["Valid until", "Gültig bis", "Чинна до"],
  counter: ["Counter-proposal", "Gegenvorschlag", "Зустрічна пропозиція"],
  history: ["Earlier offers", "Frühere Angebote", "Попередні пропозиції"],
  toJob: ["Go to the job", "Zum Auftrag", "До замовлення"],
  makeOffer: ["Make an offer", "Angebot machen", "Зробити пропозицію"],
  changeOffer: ["Make a new offer", "Neues Angebot machen", "Зробити нову пропозицію"],
  withdrawOffer: ["Withdraw the offer", "Angebot zurückziehen", "Відкликати пропозицію"],
  withdraw: ["Withdraw the request", "Anfrage zurückziehen", "Відкликати запит"],
  decline: ["Decline", "Ablehnen", "Відхилити"],
  ends: [
    "This ends the request.",
    "Damit endet die Anfrage.",
    "Після цього запит буде закрито.",
  ],
  propose: ["Propose a change", "Gegenvorschlag machen", "Запропонувати зміни"],
  counterHelp: [
    "The offer stays valid meanwhile.",
    "Das Angebot bleibt so lange gültig.",
    "Пропозиція тим часом залишається чинною.",
  ],
  counterEmpty: [
    "Please name a price or a time, or write a message.",
    "Bitte nennen Sie einen Preis oder Termin, oder schreiben Sie eine Nachricht.",
    "Вкажіть ціну чи час або напишіть повідомлення.",
  ],
  otherTime: ["At another time", "Zu einem anderen Termin", "В інший час"],
  message: ["Message", "Nachricht", "Повідомлення"],
  accept: ["Accept the offer", "Angebot annehmen", "Прийняти пропозицію"],
  order: ["Order at this price", "Zahlungspflichtig bestellen", "Замовити за цією ціною"],
  payNext: [
    "You pay in the next step. The time is kept for you for 15 minutes.",
    "Sie bezahlen im nächsten Schritt. Der Termin bleibt 15 Minuten für Sie reserviert.",
    "Оплата на наступному кроці. Час зарезервовано для вас на 15 хвилин.",
  ],
  whoPays: ["Who pays?", "Wer bezahlt?", "Хто платить?"],
  onAccount: [
    "The building, on the provider's invoice after the work",
    "Das Haus, auf Rechnung nach der Arbeit",
    "Будинок, за рахунком виконавця після роботи",
  ],
  payMyself: [
    "I pay now, within 15 minutes",
    "Ich bezahle jetzt, innerhalb von 15 Minuten",
    "Я оплачу зараз, протягом 15 хвилин",
  ],
  line: [(n: number) => `Item ${n}`, (n) => `Position ${n}`, (n) => `Позиція ${n}`],
  halfLine: [
    (n: number) => `Item ${n} needs a text and a price.`,
    (n) => `Position ${n} braucht einen Text und einen Preis.`,
    (n) => `Позиція ${n} потребує тексту й ціни.`,
  ],
  addLine: ["Add an item", "Position hinzufügen", "Додати позицію"],
  tax: ["VAT in it (%)", "Inkl. MwSt. (%)", "З ПДВ (%)"],
  commission: [
    (rate: string) =>
      `The commission is ${rate} % of the price, unless the building orders on account.`,
    (rate) =>
      `Die Provision beträgt ${rate} % des Preises, außer das Haus bestellt auf Rechnung.`,
    (rate) =>
      `Комісія становить ${rate} % ціни, якщо будинок не замовляє з оплатою за рахунком.`,
  ],
  wholeTime: ["The whole time", "Der ganze Zeitraum", "Увесь час"],
  durationHelp: [
    "If the work is shorter, the customer chooses its start.",
    "Ist die Arbeit kürzer, wählen Ihre Kunden den Beginn.",
    "Якщо робота коротша, початок обирає замовник.",
  ],
  tooLong: [
    "The duration does not fit into these hours.",
    "Die Dauer passt nicht in diesen Zeitraum.",
    "Тривалість не вміщується в цей час.",
  ],
  sendOffer: ["Send the offer", "Angebot senden", "Надіслати пропозицію"],
});

export const statuses = words({
  requested: ["Waits for an offer", "Wartet auf ein Angebot", "Очікує пропозиції"],
  offered: ["Offer made", "Angebot gemacht", "Пропозицію зроблено"],
  countered: ["Change proposed", "Gegenvorschlag", "Запропоновано зміни"],
  accepted: ["Accepted", "Angenommen", "Прийнято"],
  closed: ["Another offer was chosen", "Anderweitig vergeben", "Обрано іншу пропозицію"],
  declined: ["Declined", "Abgelehnt", "Відхилено"],
  withdrawn: ["Withdrawn", "Zurückgezogen", "Відкликано"],
  expired: ["Expired", "Abgelaufen", "Термін минув"],
});
