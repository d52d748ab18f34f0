import { words } from "../../language/language.ts";

export const t = words({
  title: ["Is this the same person?", "Ist das dieselbe Person?", "Це та сама особа?"],
  help: [
    "Only a name connects these logins with a payer's account, and anybody can type a name.",
    "Diese Zugänge verbindet nur der Name mit einem Zahlerkonto, und einen Namen kann jeder eingeben.",
    "Цих користувачів пов’язує з рахунком платника лише ім’я, а ввести ім’я може будь-хто.",
  ],
  toCheck: [
    (n: number) => `Logins to check against payers' accounts: ${n}`,
    (n: number) => `Zu prüfende Zugänge zu Zahlerkonten: ${n}`,
    (n: number) => `Перевірте доступи до рахунків платників: ${n}`,
  ],
  suggested: ["No access yet", "Noch kein Zugriff", "Ще без доступу"],
  unconfirmed: ["Has access", "Hat Zugriff", "Має доступ"],
  login: ["Login", "Zugang", "Користувач"],
  same: ["Same person", "Dieselbe Person", "Та сама особа"],
  other: ["Somebody else", "Jemand anderes", "Інша особа"],
  link: ["Link to a login", "Mit Zugang verknüpfen", "Пов’язати з користувачем"],
  linkHelp: [
    "This login will see the account's invoices, address and IBAN, and the account's credit will pay its invoices. You can undo the link.",
    "Dieser Zugang sieht dann Rechnungen, Anschrift und IBAN des Kontos, und das Guthaben des Kontos bezahlt seine Rechnungen. Sie können die Verknüpfung wieder lösen.",
    "Цей користувач бачитиме рахунки, адресу та IBAN платника, а переплата покриватиме його рахунки. Зв’язок можна скасувати.",
  ],
  unlink: ["Undo the link", "Verknüpfung lösen", "Скасувати зв’язок"],
  unlinkHelp: [
    "The login loses this account and gets one of its own. Invoices that were paid with the other person's money are open again.",
    "Der Zugang verliert dieses Konto und erhält ein eigenes. Rechnungen, die mit dem Geld der anderen Person bezahlt wurden, sind wieder offen.",
    "Користувач втратить доступ до цього рахунку й отримає власний. Рахунки, сплачені коштами іншої особи, знову стануть неоплаченими.",
  ],
  whose: [
    "Tick what belongs to the person with the login",
    "Kreuzen Sie an, was der Person mit dem Zugang gehört",
    "Позначте, що належить цьому користувачеві",
  ],
});
