import { words } from "../../language/language.ts";

export const t = words({
  invoices: ["Invoices", "Rechnungen", "Рахунки"],
  help: [
    "Changes apply to new invoices only.",
    "Änderungen gelten nur für neue Rechnungen.",
    "Зміни стосуються лише нових рахунків.",
  ],
  ownerName: ["Owner", "Eigentümer", "Власник"],
  ownerAddress: ["Address", "Anschrift", "Адреса"],
  country: ["Country", "Land", "Країна"],
  taxId: ["VAT or tax number", "USt-IdNr. oder Steuernummer", "Податковий номер"],
  iban: ["IBAN", "IBAN", "IBAN"],
  ibanHelp: [
    "Transfers and bank statements need it.",
    "Für Überweisungen und Bankauszüge nötig.",
    "Потрібен для переказів і банківських виписок.",
  ],
  currency: ["Currency", "Währung", "Валюта"],
  currencyHelp: [
    "It is fixed with the first invoice.",
    "Sie steht mit der ersten Rechnung fest.",
    "Після першого рахунку її не змінити.",
  ],
  prefix: ["Prefix of the numbers", "Kürzel der Rechnungsnummern", "Префікс номерів"],
  prefixHelp: [
    "Up to 8 letters from A to Z.",
    "Bis zu 8 Buchstaben von A bis Z.",
    "До 8 латинських літер.",
  ],
  language: ["Language of the invoices", "Sprache der Rechnungen", "Мова рахунків"],
  paymentDays: ["Days to pay", "Zahlungsziel in Tagen", "Днів на оплату"],
  reminders: ["Reminders", "Mahnungen", "Нагадування"],
  remindersHelp: [
    "They are sent by themselves, so many days after the due day. Without days, nobody is reminded.",
    "Sie werden so viele Tage nach der Fälligkeit von selbst verschickt. Ohne Tage wird niemand gemahnt.",
    "Вони надсилаються автоматично через указану кількість днів після терміну оплати. Якщо днів не вказано, нагадувань не буде.",
  ],
  reminderDays: [
    (n: number) => `Reminder ${n}: days`,
    (n) => `${n}. Mahnung: Tage`,
    (n) => `Нагадування ${n}: днів`,
  ],
  reminderFee: [
    (n: number) => `Reminder ${n}: fee`,
    (n) => `${n}. Mahnung: Gebühr`,
    (n) => `Нагадування ${n}: плата`,
  ],
  cards: ["Card payments", "Kartenzahlungen", "Оплата карткою"],
  noAccount: [
    "Card payments go to the account of whoever runs this portal. If the building has another owner, it needs its own account at Stripe.",
    "Kartenzahlungen gehen auf das Konto des Betreibers dieses Portals. Hat das Haus einen anderen Eigentümer, braucht es ein eigenes Konto bei Stripe.",
    "Карткові платежі надходять на рахунок оператора цього порталу. Якщо будинок має іншого власника, йому потрібен власний рахунок у Stripe.",
  ],
});

export const connectedHelp = words({
  onboarding: [
    "Card payments still go to the account of whoever runs this portal.",
    "Kartenzahlungen gehen noch auf das Konto des Betreibers dieses Portals.",
    "Карткові платежі поки надходять на рахунок оператора порталу.",
  ],
  active: [
    "Card payments go to the building's own account.",
    "Kartenzahlungen gehen auf das eigene Konto des Hauses.",
    "Карткові платежі надходять на власний рахунок будинку.",
  ],
  restricted: [
    "Nobody can pay by card at the moment.",
    "Zurzeit kann niemand mit Karte zahlen.",
    "Зараз ніхто не може платити карткою.",
  ],
});

export const explain = words({
  IBAN_INVALID: [
    "This is no valid IBAN. Please copy it from a bank statement.",
    "Das ist keine gültige IBAN. Bitte übernehmen Sie sie von einem Bankauszug.",
    "Це недійсний IBAN. Скопіюйте його з банківської виписки.",
  ],
  CURRENCY_FIXED: [
    "The currency can't be changed, because invoices were issued in it.",
    "Die Währung lässt sich nicht ändern, weil darin schon Rechnungen ausgestellt wurden.",
    "Валюту не можна змінити, бо в ній уже виставлено рахунки.",
  ],
});
