import { words } from "../../language/language.ts";

export const t = words({
  needsIban: [
    "The building has no IBAN yet.",
    "Das Haus hat noch keine IBAN.",
    "Для будинку ще не вказано IBAN.",
  ],
  fileHelp: [
    "CAMT, MT940, or the bank's export as CSV or Excel. You see a preview first, and no payment is booked twice.",
    "CAMT, MT940 oder der Export der Bank als CSV oder Excel. Sie sehen zuerst eine Vorschau, und keine Zahlung wird doppelt gebucht.",
    "CAMT, MT940 або експорт із банку у форматі CSV чи Excel. Спершу ви побачите попередній перегляд; жоден платіж не буде проведено двічі.",
  ],
  bookStatement: ["Book the statement", "Auszug buchen", "Провести виписку"],
  statementBooked: [
    "The statement was read in.",
    "Der Auszug wurde eingelesen.",
    "Виписку завантажено.",
  ],
  uploaded: ["Uploaded so far", "Bisher hochgeladen", "Завантажені виписки"],
  fresh: [
    (credits: number, debits: number) => `New: ${credits} incoming, ${debits} outgoing.`,
    (credits, debits) => `Neue Eingänge: ${credits}, neue Ausgänge: ${debits}.`,
    (credits, debits) => `Нових надходжень: ${credits}, списань: ${debits}.`,
  ],
  known: [
    (n: number) => `Booked before: ${n}.`,
    (n) => `Bereits gebucht: ${n}.`,
    (n) => `Проведено раніше: ${n}.`,
  ],
  pending: [
    (n: number) => `Still pending at the bank, and left out: ${n}.`,
    (n) => `Bei der Bank erst vorgemerkt und ausgelassen: ${n}.`,
    (n) => `Ще не проведено банком і пропущено: ${n}.`,
  ],
  unbalanced: [
    "The entries don't lead to the closing balance. Some may be missing.",
    "Die Umsätze ergeben nicht den Endsaldo. Vielleicht fehlen welche.",
    "Операції не сходяться з кінцевим залишком. Можливо, деяких бракує.",
  ],
  skipped: [
    (names: string) => `Other accounts and files are left out: ${names}`,
    (names) => `Andere Konten und Dateien werden ausgelassen: ${names}`,
    (names) => `Інші рахунки та файли пропущено: ${names}`,
  ],
  entries: ["New entries", "Neue Umsätze", "Нові операції"],
  firstEntries: [
    "The first new entries",
    "Die ersten neuen Umsätze",
    "Перші нові операції",
  ],
  show: ["Show", "Anzeigen", "Показати"],
  matching: [
    "Transfers are being matched to invoices …",
    "Überweisungen werden den Rechnungen zugeordnet …",
    "Перекази зіставляються з рахунками …",
  ],
  noTransfers: [
    "There are no such transfers.",
    "Es gibt keine solchen Überweisungen.",
    "Таких переказів немає.",
  ],
  noName: ["Without a name", "Ohne Namen", "Без імені"],
  next: ["Also waiting", "Ebenfalls offen", "Також чекають"],
  whose: ["Whose money is this?", "Wessen Geld ist das?", "Чиї це кошти?"],
  whatFor: ["What is this debit?", "Was ist diese Abbuchung?", "Що це за списання?"],
  owes: [
    (sum: string) => `owes ${sum}`,
    (sum) => `schuldet ${sum}`,
    (sum) => `борг ${sum}`,
  ],
  takesBack: [
    (credit: string) => `The bank takes back the payment of ${credit}`,
    (credit) => `Die Bank bucht diese Zahlung zurück: ${credit}`,
    (credit) => `Банк відкликає платіж: ${credit}`,
  ],
  recorded: [
    "Money that was recorded before",
    "Bereits erfasstes Geld",
    "Кошти, записані раніше",
  ],
  paysBack: [
    (name: string) => `Credit paid back to ${name}`,
    (name) => `Guthaben ausgezahlt an ${name}`,
    (name) => `Повернення переплати: ${name}`,
  ],
  otherPayer: [
    "Another payer, or several",
    "Ein anderer Zahler oder mehrere",
    "Інший платник або кілька",
  ],
  paysBackOther: [
    "Credit paid back to another payer",
    "Guthaben, ausgezahlt an einen anderen Zahler",
    "Повернення переплати іншому платникові",
  ],
  noPayer: [
    "No payer's, such as interest",
    "Von keinem Zahler, etwa Zinsen",
    "Не від платника, наприклад відсотки",
  ],
  expense: ["An expense of the building", "Eine Ausgabe des Hauses", "Витрати будинку"],
  payer: ["Payer", "Zahler", "Платник"],
  addPayer: [
    "Divide: add a payer",
    "Aufteilen: Zahler hinzufügen",
    "Розділити: додати платника",
  ],
  removePayer: ["Remove the last", "Letzten entfernen", "Прибрати останнього"],
  book: ["Book", "Buchen", "Провести"],
  booked: ["Booked.", "Gebucht.", "Проведено."],
  bookedFor: ["Booked for", "Gebucht für", "Зараховано:"],
  payout: [
    "A payout of card payments",
    "Eine Auszahlung von Kartenzahlungen",
    "Виплата карткових платежів",
  ],
  release: ["Reopen", "Wieder öffnen", "Відкрити знову"],
  releaseHelp: [
    "The decision is undone, also for the invoices that it concerns. The transfer then waits for a new one.",
    "Die Entscheidung wird zurückgenommen, auch für die betroffenen Rechnungen. Die Überweisung wartet dann auf eine neue.",
    "Рішення буде скасовано, зокрема й для пов’язаних рахунків. Переказ чекатиме на нове.",
  ],
});

export const statuses = words({
  open: ["Waiting for a decision", "Offen", "Чекають на рішення"],
  matched: ["Matched", "Zugeordnet", "Розподілені"],
  ignored: ["Other income", "Sonstige Einnahmen", "Інші надходження"],
  outgoing: ["Expenses", "Ausgaben", "Витрати"],
  returned: ["Taken back by the bank", "Zurückgebucht", "Відкликані банком"],
});

export const holds = words({
  reversal: [
    "The bank marks this as a reversal.",
    "Die Bank kennzeichnet dies als Rückbuchung.",
    "Банк позначив це як сторнування.",
  ],
  reversed: [
    "The bank seems to have taken this back.",
    "Die Bank hat dies offenbar zurückgebucht.",
    "Схоже, банк відкликав цей платіж.",
  ],
  batch: [
    "This is a batch whose single amounts are missing or don't add up.",
    "Das ist eine Sammelbuchung, deren Einzelbeträge fehlen oder nicht aufgehen.",
    "Це пакетний платіж, окремих сум якого бракує або вони не сходяться.",
  ],
  recorded: [
    "A similar payment was recorded by hand. If it is the same, it must count only once.",
    "Eine ähnliche Zahlung wurde von Hand erfasst. Ist es dieselbe, darf sie nur einmal zählen.",
    "Схожий платіж уже записано вручну. Якщо це той самий, його треба врахувати лише раз.",
  ],
  elsewhere: [
    "This seems to belong to another building with the same bank account.",
    "Das gehört offenbar zu einem anderen Haus mit demselben Bankkonto.",
    "Схоже, це стосується іншого будинку з тим самим банківським рахунком.",
  ],
});

export const reasons = words({
  invoice: ["invoice is named", "Rechnung genannt", "вказано рахунок"],
  iban: ["known IBAN", "bekannte IBAN", "відомий IBAN"],
  name: ["similar name", "ähnlicher Name", "схоже ім’я"],
  amount: ["amount fits", "Betrag passt", "сума збігається"],
});

export const recordedKinds = words({
  receipt: ["Payment", "Zahlung", "Платіж"],
  repayment: ["Credit paid back", "Guthaben ausgezahlt", "Повернення переплати"],
  payout: ["Payout to providers", "Auszahlung an Dienstleister", "Виплата виконавцям"],
  refund: ["Refund", "Erstattung", "Повернення коштів"],
});

export const columns = words({
  day: ["Booking day", "Buchungstag", "Дата проведення"],
  amount: ["Amount", "Betrag", "Сума"],
  credit: ["Money in", "Eingang", "Надходження"],
  debit: ["Money out", "Ausgang", "Списання"],
  direction: ["Debit or credit", "Soll oder Haben", "Дебет чи кредит"],
  name: ["Name of the other side", "Name der Gegenseite", "Контрагент"],
  payer: ["Sender", "Auftraggeber", "Платник"],
  payee: ["Recipient", "Empfänger", "Отримувач"],
  iban: ["IBAN of the other side", "IBAN der Gegenseite", "IBAN контрагента"],
  text: ["Reference", "Verwendungszweck", "Призначення платежу"],
  fee: ["Fee", "Gebühr", "Комісія"],
  balance: ["Balance", "Saldo", "Залишок"],
  currency: ["Currency", "Währung", "Валюта"],
  status: ["Status", "Status", "Стан"],
  kind: ["Kind of entry", "Umsatzart", "Тип операції"],
  returnReason: ["Reason of a return", "Rückgabegrund", "Причина повернення"],
  ownAccount: ["The building's account", "Konto des Hauses", "Рахунок будинку"],
});

export const explain = words({
  STATEMENT_OTHER_ACCOUNT: [
    "This statement is not of the building's bank account.",
    "Dieser Auszug gehört nicht zum Bankkonto des Hauses.",
    "Ця виписка не з банківського рахунку будинку.",
  ],
  STATEMENT_OTHER_FORM: [
    "Some of these days were read from a file of another form, and would be booked twice. Use that form, or export only later days.",
    "Einige dieser Tage wurden aus einer Datei anderer Form gelesen und würden doppelt gebucht. Nutzen Sie jene Form, oder exportieren Sie nur spätere Tage.",
    "Деякі з цих днів уже завантажено з файлу іншого формату, і їх було б проведено двічі. Скористайтеся тим форматом або експортуйте лише пізніші дні.",
  ],
  TRANSFER_SETTLED: [
    "Somebody has decided this meanwhile.",
    "Das hat inzwischen jemand entschieden.",
    "Хтось тим часом уже ухвалив рішення.",
  ],
  TRANSFER_AMOUNT: [
    "The amounts must add up to that of the transfer.",
    "Die Beträge müssen zusammen den der Überweisung ergeben.",
    "Суми мають разом дорівнювати сумі переказу.",
  ],
  ABOVE_CREDIT: [
    "The payer has less credit than that.",
    "Das Guthaben des Zahlers ist kleiner.",
    "Переплата платника менша за цю суму.",
  ],
});
