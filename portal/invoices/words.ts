import { words } from "../language/language.ts";

export const t = words({
  invoices: ["Invoices", "Rechnungen", "Рахунки"],
  invoice: ["Invoice", "Rechnung", "Рахунок"],
  creditNote: ["Credit note", "Rechnungskorrektur", "Коригування рахунку"],
  discarded: ["Discarded", "Verworfen", "Відхилено"],
  none: [
    "You have no invoices yet.",
    "Sie haben noch keine Rechnungen.",
    "У вас ще немає рахунків.",
  ],
  open: ["Open invoices", "Offene Rechnungen", "Несплачені рахунки"],
  earlier: ["Settled", "Erledigt", "Закриті"],
  balance: ["Balance", "Saldo", "Баланс"],
  settled: ["Nothing to pay", "Nichts zu zahlen", "Боргу немає"],
  toPay: [
    (sum: string) => `${sum} to pay`,
    (sum) => `${sum} zu zahlen`,
    (sum) => `${sum} до сплати`,
  ],
  inCredit: [
    (sum: string) => `${sum} in credit`,
    (sum) => `${sum} Guthaben`,
    (sum) => `${sum} переплати`,
  ],
  overdue: ["Of which overdue", "Davon überfällig", "З них прострочено"],
  prepaid: [
    "Paid in advance for orders",
    "Für Aufträge vorausbezahlt",
    "Передплата за замовлення",
  ],
  dueOn: [
    (day: string) => `due ${day}`,
    (day) => `fällig am ${day}`,
    (day) => `сплатити до ${day}`,
  ],
  statement: ["Statement of account", "Kontoauszug", "Виписка"],
  period: ["Period", "Zeitraum", "Період"],
  allTime: ["All years", "Alle Jahre", "Усі роки"],
  pdf: ["Download PDF", "PDF herunterladen", "Завантажити PDF"],
  noLines: [
    "There are no entries in this period.",
    "In diesem Zeitraum gibt es keine Buchungen.",
    "За цей період записів немає.",
  ],
  entry: ["Item", "Posten", "Позиція"],
  amount: ["Amount", "Betrag", "Сума"],
  broughtForward: ["Brought forward", "Übertrag", "Залишок на початок"],
  status: ["Status", "Status", "Стан"],
  due: ["Due", "Fällig am", "Сплатити до"],
  date: ["Date", "Datum", "Дата"],
  seller: ["From", "Von", "Від"],
  buyer: ["To", "An", "Кому"],
  corrects: ["Corrects", "Korrigiert", "Виправляє"],
  subject: ["For", "Für", "За що"],
  note: ["Note", "Notiz", "Примітка"],
  total: ["Total", "Gesamt", "Разом"],
  tax: [
    (rate: string) => `Includes ${rate} VAT`,
    (rate) => `Enthält ${rate} USt.`,
    (rate) => `У тому числі ПДВ ${rate}`,
  ],
  paid: ["Paid so far", "Bereits bezahlt", "Уже сплачено"],
  credited: ["Credited", "Gutgeschrieben", "Скориговано"],
  rest: ["Left to pay", "Noch zu zahlen", "Залишилося сплатити"],
  byCard: ["Pay by card", "Mit Karte bezahlen", "Сплатити карткою"],
  byTransfer: [
    "Or by bank transfer",
    "Oder per Überweisung",
    "Або банківським переказом",
  ],
  payee: ["Recipient", "Empfänger", "Отримувач"],
  reference: ["Reference", "Verwendungszweck", "Призначення платежу"],
  transferHelp: [
    "Please quote the reference. A transfer shows here once the management has read in the bank's statement.",
    "Bitte geben Sie den Verwendungszweck an. Eine Überweisung erscheint hier, sobald die Verwaltung den Bankauszug eingelesen hat.",
    "Обов’язково вкажіть призначення платежу. Переказ з’явиться тут, коли управитель завантажить банківську виписку.",
  ],
  copy: [
    (what: string) => `Copy: ${what}`,
    (what) => `Kopieren: ${what}`,
    (what) => `Копіювати: ${what}`,
  ],
  copied: ["Copied.", "Kopiert.", "Скопійовано."],
  notCopied: [
    "Your browser does not allow copying here.",
    "Ihr Browser erlaubt hier kein Kopieren.",
    "Ваш браузер не дозволяє тут копіювати.",
  ],
  issue: ["Issue the invoice", "Rechnung ausstellen", "Виставити рахунок"],
  issueHelp: [
    "It gets its number and goes to the payer. After that, only a credit note can correct it.",
    "Sie erhält ihre Nummer und geht an den Zahler. Danach lässt sie sich nur durch eine Rechnungskorrektur ändern.",
    "Рахунок отримає номер і надійде платникові. Після цього виправити його можна лише коригуванням.",
  ],
  discard: ["Discard the draft", "Entwurf verwerfen", "Відхилити чернетку"],
  discardHelp: [
    "Nobody has received it. What it charges can be drafted again.",
    "Niemand hat ihn erhalten. Der Betrag kann erneut berechnet werden.",
    "Її ніхто не отримав. Цю суму можна нарахувати знову.",
  ],
  record: ["Record a payment", "Zahlung erfassen", "Записати платіж"],
  way: ["Paid by", "Zahlungsart", "Спосіб оплати"],
  separate: [
    "This is other money than the same amount on a bank statement",
    "Das ist anderes Geld als derselbe Betrag auf einem Bankauszug",
    "Це інші кошти, ніж така сама сума в банківській виписці",
  ],
  credit: ["Issue a credit note", "Rechnung korrigieren", "Скоригувати рахунок"],
  isMistake: [
    "It was charged by mistake: book this on the invoice's day",
    "Irrtümlich berechnet: am Tag der Rechnung buchen",
    "Нараховано помилково: провести датою рахунку",
  ],
  writeOff: ["Write off", "Ausbuchen", "Списати борг"],
  writeOffHelp: [
    "For a debt that will not be paid. It is booked as a loss, and gets no more reminders. You can undo this in the payer's account.",
    "Für eine Forderung, die nicht mehr bezahlt wird. Sie wird als Verlust gebucht und nicht mehr gemahnt. Im Konto des Zahlers lässt sich das zurücknehmen.",
    "Для боргу, який не буде сплачено. Його буде проведено як збиток, і нагадування припиняться. Скасувати це можна в особовому рахунку платника.",
  ],
  creditHelp: [
    "This can't be undone, and sends no money: what was paid becomes the payer's credit.",
    "Das lässt sich nicht rückgängig machen und überweist kein Geld: Bereits Bezahltes wird zum Guthaben des Zahlers.",
    "Це не можна скасувати, і кошти не надсилаються: сплачене стає переплатою платника.",
  ],
  reason: ["Reason", "Grund", "Причина"],
  toAccount: ["Payer's account", "Konto des Zahlers", "Особовий рахунок"],
});

export const statuses = words({
  draft: ["Draft", "Entwurf", "Чернетка"],
  issued: ["Open", "Offen", "До сплати"],
  partly_paid: ["Partly paid", "Teilweise bezahlt", "Сплачено частково"],
  paid: ["Paid", "Bezahlt", "Сплачено"],
  overdue: ["Overdue", "Überfällig", "Прострочено"],
  void: ["Cancelled", "Storniert", "Анульовано"],
});

export const lineKinds = words({
  invoice: ["Invoice", "Rechnung", "Рахунок"],
  credit_note: ["Credit note", "Rechnungskorrektur", "Коригування рахунку"],
  payment: ["Payment", "Zahlung", "Платіж"],
  refund: ["Refund", "Erstattung", "Повернення коштів"],
  repayment: ["Credit paid back", "Guthaben ausgezahlt", "Повернення переплати"],
  return: ["Payment taken back", "Rückbuchung", "Відкликаний платіж"],
  opening: ["Opening balance", "Anfangssaldo", "Початковий залишок"],
  write_off: ["Written off", "Ausgebucht", "Списано"],
  job: ["Job", "Auftrag", "Замовлення"],
  correction: ["Correction", "Korrektur", "Виправлення"],
});

export const ways = words({
  cash: ["Cash", "Bar", "Готівка"],
  transfer: ["Bank transfer", "Überweisung", "Банківський переказ"],
  cheque: ["Cheque", "Scheck", "Чек"],
});

export const explain = words({
  INVOICE_PAID: [
    "Nothing is left to pay.",
    "Es ist nichts mehr zu zahlen.",
    "Сплачувати більше нічого.",
  ],
  AMOUNT_TOO_SMALL: [
    "This amount is too small for a card payment.",
    "Dieser Betrag ist für eine Kartenzahlung zu klein.",
    "Ця сума замала для оплати карткою.",
  ],
  RECEIPT_IN_STATEMENT: [
    "A bank statement has already booked this amount for this payer. Tick the box if this is other money.",
    "Ein Bankauszug hat diesen Betrag für diesen Zahler bereits gebucht. Setzen Sie den Haken, wenn es anderes Geld ist.",
    "Цю суму для цього платника вже проведено з банківської виписки. Поставте позначку, якщо це інші кошти.",
  ],
  ACCOUNT_STATEMENT_TOO_LONG: [
    "There are too many entries. Please choose a year.",
    "Es sind zu viele Buchungen. Bitte wählen Sie ein Jahr.",
    "Записів забагато. Оберіть рік.",
  ],
  OPENING_BALANCE_EXISTS: [
    "There is an opening balance already. Undo that one first.",
    "Es gibt bereits einen Anfangssaldo. Nehmen Sie ihn zuerst zurück.",
    "Початковий залишок уже є. Спершу скасуйте його.",
  ],
  WRITE_OFF_ABOVE_DEBT: [
    "Less is open of what was charged until that day. Choose a later day or a smaller amount.",
    "Von den Forderungen bis zu diesem Tag ist weniger offen. Wählen Sie einen späteren Tag oder einen kleineren Betrag.",
    "Борг за нарахуваннями до цього дня менший. Оберіть пізніший день або меншу суму.",
  ],
  ABOVE_CREDIT: [
    "The payer has less credit than that.",
    "Das Guthaben des Zahlers ist kleiner.",
    "Переплата платника менша за цю суму.",
  ],
});
