import { words } from "../../language/language.ts";

export const t = words({
  noneOpen: ["No job is open.", "Kein Auftrag ist offen.", "Поточних замовлень немає."],
  none: [
    "There are no jobs here yet.",
    "Hier gibt es noch keine Aufträge.",
    "Тут ще немає замовлень.",
  ],
  ofBuilding: ["All in the building", "Alle im Haus", "Усі в будинку"],
  customer: ["Customer", "Auftraggeber", "Замовник"],
  contact: ["Contact", "Kontakt", "Контакти"],
  onAccount: [
    "on the building's account",
    "auf Rechnung des Hauses",
    "за рахунок будинку",
  ],
  commission: ["Commission", "Provision", "Комісія"],
  refund: ["Refund", "Erstattung", "Повернення"],
  notOwed: ["Not owed", "Davon entfällt", "Не підлягає оплаті"],
  toQuote: ["Request and offer", "Anfrage und Angebot", "Запит і пропозиція"],
  invoice: ["Invoice", "Rechnung", "Рахунок"],
  creditNote: ["Credit note", "Gutschrift", "Коригування"],
  pay: ["Pay now", "Jetzt bezahlen", "Оплатити"],
  begin: ["Begin the work", "Arbeit beginnen", "Почати роботу"],
  deliver: ["Report as done", "Als erledigt melden", "Позначити виконаним"],
  confirm: ["Confirm the work", "Arbeit abnehmen", "Прийняти роботу"],
  askChanges: ["Ask for changes", "Nachbesserung verlangen", "Попросити доопрацювати"],
  whatIsMissing: [
    "What is still to be done?",
    "Was ist noch zu tun?",
    "Що ще потрібно зробити?",
  ],
  dispute: ["Open a dispute", "Beanstanden", "Оскаржити"],
  whatIsWrong: ["What went wrong?", "Was ist nicht in Ordnung?", "Що пішло не так?"],
  cancel: ["Cancel the job", "Auftrag absagen", "Скасувати замовлення"],
  forProvider: [
    "Decide for the provider",
    "Für den Dienstleister entscheiden",
    "Вирішити на користь виконавця",
  ],
  forCustomer: [
    "Decide for the customer",
    "Für den Auftraggeber entscheiden",
    "Вирішити на користь замовника",
  ],
  move: ["Propose another time", "Anderen Termin vorschlagen", "Запропонувати інший час"],
  proposed: [
    (time: string) => `Proposed: ${time}`,
    (time) => `Vorschlag: ${time}`,
    (time) => `Запропоновано: ${time}`,
  ],
  acceptTime: ["Accept this time", "Termin annehmen", "Погодити цей час"],
  you: ["You", "Sie", "Ви"],
  howWasIt: ["How was it?", "Wie war es?", "Як усе пройшло?"],
  noGrade: [
    "Please choose the stars.",
    "Bitte wählen Sie die Sterne.",
    "Виберіть оцінку.",
  ],
  comment: ["Comment", "Kommentar", "Коментар"],
  review: ["Send the review", "Bewertung senden", "Надіслати відгук"],
});

export const hints = words({
  pay: [
    (time: string) =>
      `The time is kept for you until ${time}. The job is booked once you have paid.`,
    (time) =>
      `Der Termin ist bis ${time} für Sie reserviert. Der Auftrag ist gebucht, sobald Sie bezahlt haben.`,
    (time) => `Час зарезервовано до ${time}. Замовлення буде підтверджено після оплати.`,
  ],
  unpaid: [
    "The job is booked once it is paid.",
    "Der Auftrag ist gebucht, sobald er bezahlt ist.",
    "Замовлення буде підтверджено, щойно його оплатять.",
  ],
  confirm: [
    (day: string) =>
      `Is everything in order? Without your answer, the job is completed on ${day}.`,
    (day) =>
      `Ist alles in Ordnung? Ohne Ihre Antwort wird der Auftrag am ${day} abgeschlossen.`,
    (day) => `Чи все гаразд? Без вашої відповіді замовлення буде завершено ${day}`,
  ],
  unconfirmed: [
    (day: string) =>
      `The job is completed when the customer confirms it, or else on ${day}.`,
    (day) => `Der Auftrag wird mit der Abnahme abgeschlossen, sonst am ${day}.`,
    (day) => `Замовлення буде завершено, коли замовник прийме роботу, або ж ${day}`,
  ],
  deliver: [
    "The customer is asked to confirm the work.",
    "Der Auftraggeber wird gebeten, die Arbeit abzunehmen.",
    "Ми попросимо замовника прийняти роботу.",
  ],
  disputed: [
    "The management decides the dispute. Until then, the provider is not paid.",
    "Die Verwaltung entscheidet den Streitfall. Bis dahin wird nichts ausgezahlt.",
    "Спір вирішує управління. До того часу виконавець не отримає оплати.",
  ],
  decide: [
    "This dispute waits for your decision. Both sides see your reason.",
    "Dieser Streitfall wartet auf Ihre Entscheidung. Beide Seiten sehen Ihre Begründung.",
    "Цей спір очікує вашого рішення. Причину побачать обидві сторони.",
  ],
  forProvider: [
    "The job is completed, and the provider is paid.",
    "Der Auftrag wird abgeschlossen, und der Dienstleister wird bezahlt.",
    "Замовлення буде завершено, а виконавець отримає оплату.",
  ],
  nothingEarned: [
    "The job is cancelled, and whatever was paid is refunded in full.",
    "Der Auftrag wird abgesagt; was bezahlt wurde, wird voll erstattet.",
    "Замовлення буде скасовано, а все сплачене повернуто.",
  ],
  chargeback: [
    "The customer's bank disputes the payment. Nothing is paid out until that is decided.",
    "Die Bank des Auftraggebers beanstandet die Zahlung. Bis zur Klärung wird nichts ausgezahlt.",
    "Банк замовника оскаржує платіж. До рішення виплат не буде.",
  ],
  refunded: [
    (part: string, whole: string) => `You get ${part} of ${whole} back.`,
    (part, whole) => `Sie erhalten ${part} von ${whole} zurück.`,
    (part, whole) => `Вам повернуть ${part} із ${whole}.`,
  ],
  owed: [
    (sum: string) => `The building then owes ${sum}.`,
    (sum) => `Das Haus schuldet dann ${sum}.`,
    (sum) => `Будинок буде винен ${sum}.`,
  ],
  holdsUntil: [
    (time: string) => `That holds until ${time}.`,
    (time) => `Das gilt bis ${time}.`,
    (time) => `Це чинно до ${time}.`,
  ],
  move: [
    "The agreed time holds until both sides accept the new one.",
    "Der bisherige Termin gilt, bis beide Seiten zustimmen.",
    "Погоджений час чинний, доки обидві сторони не приймуть новий.",
  ],
  reviewWaits: [
    "Others see it when both sides have written theirs, or after a week.",
    "Andere sehen die Bewertung, wenn beide Seiten bewertet haben, sonst nach einer Woche.",
    "Інші побачать відгук, коли обидві сторони напишуть свої, або за тиждень.",
  ],
  reviewHidden: [
    "It is hidden until the management approves it.",
    "Die Bewertung ist verborgen, bis die Verwaltung sie freigibt.",
    "Відгук приховано, доки управління його не схвалить.",
  ],
});

export const grades = words({
  1: ["Bad", "Schlecht", "Погано"],
  2: ["Not so good", "Weniger gut", "Не дуже"],
  3: ["All right", "In Ordnung", "Нормально"],
  4: ["Good", "Gut", "Добре"],
  5: ["Excellent", "Ausgezeichnet", "Відмінно"],
});

export const statuses = words({
  payment_pending: ["Waits for payment", "Wartet auf Zahlung", "Очікує оплати"],
  booked: ["Booked", "Gebucht", "Підтверджено"],
  in_progress: ["In progress", "In Arbeit", "У роботі"],
  delivered: ["Done, to be confirmed", "Wartet auf Abnahme", "Очікує прийняття"],
  changes_requested: ["Changes requested", "Nachbesserung", "На доопрацюванні"],
  completed: ["Completed", "Abgeschlossen", "Завершено"],
  disputed: ["Disputed", "Strittig", "Оскаржено"],
  cancelled: ["Cancelled", "Abgesagt", "Скасовано"],
});
