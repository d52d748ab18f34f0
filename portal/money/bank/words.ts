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
  withdraw: ["Withdraw", "Zurückziehen", "Відкликати"],
  withdrawHelp: [
    (name: string) =>
      `The entries of ${name} are undone, and what they have paid is open again. Entries that another statement has too stay booked.`,
    (name) =>
      `Die Umsätze aus ${name} werden storniert, und was sie bezahlt haben, ist wieder offen. Umsätze, die auch in einem anderen Auszug stehen, bleiben gebucht.`,
    (name) =>
      `Операції з ${name} буде сторновано, а сплачені ними рахунки знову стануть відкритими. Операції, що є й в іншій виписці, залишаться проведеними.`,
  ],
  reason: ["Reason", "Grund", "Причина"],
  withdrawn: ["Withdrawn", "Zurückgezogen", "Відкликано"],
  withdrawing: ["Being withdrawn …", "Wird zurückgezogen …", "Відкликається …"],
  uploadAgain: [
    "Some of its entries may be missing. Please upload this file again.",
    "Einige Umsätze daraus fehlen vielleicht. Bitte laden Sie diese Datei noch einmal hoch.",
    "Деяких операцій може бракувати. Завантажте цей файл ще раз.",
  ],
  bankAccount: ["Bank account", "Bankkonto", "Банківський рахунок"],
  enterOpening: [
    "Enter the opening balance",
    "Anfangssaldo eingeben",
    "Ввести початковий залишок",
  ],
  correctOpening: [
    "Correct the opening balance",
    "Anfangssaldo berichtigen",
    "Виправити початковий залишок",
  ],
  openingHelp: [
    "The books follow the bank account from this day on. Earlier entries are in the opening balance, and are left out of statements.",
    "Ab diesem Tag wird das Bankkonto hier geführt. Frühere Umsätze sind im Anfangssaldo enthalten und werden in Auszügen ausgelassen.",
    "Із цього дня банківський рахунок обліковується тут. Раніші операції входять до початкового залишку, і у виписках їх буде пропущено.",
  ],
  firstDay: ["First day", "Erster Tag", "Перший день"],
  openingBalance: [
    "Balance at the start of that day",
    "Saldo zu Beginn dieses Tages",
    "Залишок на початок цього дня",
  ],
  suggested: [
    (on: string, sum: string) => `According to the statements, on ${on}: ${sum}`,
    (on, sum) => `Laut den Auszügen am ${on}: ${sum}`,
    (on, sum) => `За виписками на ${on}: ${sum}`,
  ],
  opened: [
    (on: string, sum: string) => `Opening balance on ${on}: ${sum}`,
    (on, sum) => `Anfangssaldo am ${on}: ${sum}`,
    (on, sum) => `Початковий залишок на ${on}: ${sum}`,
  ],
  noOpening: [
    "The opening balance is not entered yet.",
    "Der Anfangssaldo ist noch nicht eingegeben.",
    "Початковий залишок ще не введено.",
  ],
  beforeFirstDay: [
    (n: number) => `Before the account's first day, and left out: ${n}.`,
    (n) => `Vor dem ersten Tag des Kontos und ausgelassen: ${n}.`,
    (n) => `Передують першому дню рахунку й пропущені: ${n}.`,
  ],
  bankHasMore: [
    (sum: string) => `The bank has ${sum} more.`,
    (sum) => `Bei der Bank sind es ${sum} mehr.`,
    (sum) => `У банку на ${sum} більше.`,
  ],
  bankHasLess: [
    (sum: string) => `The bank has ${sum} less.`,
    (sum) => `Bei der Bank sind es ${sum} weniger.`,
    (sum) => `У банку на ${sum} менше.`,
  ],
  fee: [
    (sum: string) => `The bank's fee: ${sum}`,
    (sum) => `Bankgebühr: ${sum}`,
    (sum) => `Комісія банку: ${sum}`,
  ],
  cashIn: [
    "The building's cash, paid into the bank",
    "Einzahlung aus der Kasse des Hauses",
    "Готівка з каси будинку, внесена до банку",
  ],
  cashOut: [
    "Cash taken out for the building's cash box",
    "Abhebung für die Kasse des Hauses",
    "Готівка, знята для каси будинку",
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

export const differences = words({
  opening: [
    "The opening balance is wrong, or the first statement is missing.",
    "Der Anfangssaldo ist falsch, oder der erste Auszug fehlt.",
    "Початковий залишок хибний, або бракує першої виписки.",
  ],
  gap: [
    "A statement of these days is missing or wrong.",
    "Ein Auszug dieser Tage fehlt oder ist falsch.",
    "Виписки за ці дні бракує, або вона хибна.",
  ],
  entries: [
    "An entry of this day is missing, or one too many is booked.",
    "Ein Umsatz dieses Tages fehlt, oder einer zu viel ist gebucht.",
    "За цей день бракує операції або проведено зайву.",
  ],
  recorded: [
    "Money was recorded that no statement shows.",
    "Es wurde Geld erfasst, das in keinem Auszug steht.",
    "Записано кошти, яких немає в жодній виписці.",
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
  conflict: [
    "Its details point to different payers. Check whose money it is.",
    "Die Angaben deuten auf verschiedene Zahler. Prüfen Sie, wessen Geld es ist.",
    "Дані переказу вказують на різних платників. Перевірте, чиї це кошти.",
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
    "Some of these days were read from a file of another form, and would be booked twice. Use that form, export only later days, or withdraw that file.",
    "Einige dieser Tage wurden aus einer Datei anderer Form gelesen und würden doppelt gebucht. Nutzen Sie jene Form, exportieren Sie nur spätere Tage, oder ziehen Sie jene Datei zurück.",
    "Деякі з цих днів уже завантажено з файлу іншого формату, і їх було б проведено двічі. Скористайтеся тим форматом, експортуйте лише пізніші дні або відкличте той файл.",
  ],
  STATEMENT_BEING_WITHDRAWN: [
    "A statement is still being withdrawn. Please try again in a moment.",
    "Ein Auszug wird noch zurückgezogen. Bitte versuchen Sie es gleich noch einmal.",
    "Виписка ще відкликається. Спробуйте трохи згодом.",
  ],
  STATEMENT_WITHDRAWN: [
    "This statement is withdrawn already.",
    "Dieser Auszug ist bereits zurückgezogen.",
    "Цю виписку вже відкликано.",
  ],
  BANK_FIRST_DAY_TOO_LATE: [
    "Entries from before this day are booked already. Choose an earlier day, or withdraw their statements.",
    "Es sind schon Umsätze vor diesem Tag gebucht. Wählen Sie einen früheren Tag, oder ziehen Sie deren Auszüge zurück.",
    "Операції до цього дня вже проведено. Оберіть раніший день або відкличте їхні виписки.",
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
