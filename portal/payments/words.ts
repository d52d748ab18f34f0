import { words } from "../language/language.ts";

export const t = words({
  payment: ["Payment", "Zahlung", "Оплата"],
  begin: ["Continue to payment", "Weiter zur Zahlung", "Перейти до оплати"],
  pay: [
    (sum: string) => `Pay ${sum}`,
    (sum) => `${sum} bezahlen`,
    (sum) => `Сплатити ${sum}`,
  ],
  safe: [
    "Your card details go only to the payment provider.",
    "Ihre Kartendaten erhält nur der Zahlungsdienstleister.",
    "Дані картки отримує лише платіжний сервіс.",
  ],
  payUntil: [
    (at: string) => `Please pay by ${at}.`,
    (at) => `Bitte zahlen Sie bis ${at}.`,
    (at) => `Сплатіть до ${at}.`,
  ],
  unpaid: ["This is not paid yet.", "Das ist noch nicht bezahlt.", "Це ще не сплачено."],
  confirming: [
    "Your payment is being confirmed …",
    "Ihre Zahlung wird bestätigt …",
    "Ваш платіж підтверджується …",
  ],
  unconfirmed: [
    "The confirmation takes longer than usual. Please look again later, before you pay once more.",
    "Die Bestätigung dauert länger als üblich. Bitte sehen Sie später nach, bevor Sie erneut zahlen.",
    "Підтвердження триває довше, ніж зазвичай. Перевірте пізніше, перш ніж платити знову.",
  ],
  processing: [
    "The payment is on its way. A direct debit takes a few days; there is no need to pay again.",
    "Die Zahlung ist unterwegs. Eine Lastschrift dauert einige Tage; Sie müssen nicht erneut zahlen.",
    "Платіж обробляється. Пряме списання триває кілька днів; платити знову не потрібно.",
  ],
  paid: [
    (at: string) => `Paid on ${at}. Thank you.`,
    (at) => `Bezahlt am ${at}. Vielen Dank.`,
    (at) => `Сплачено ${at}. Дякуємо.`,
  ],
  returned: [
    (sum: string) => `The bank has taken back ${sum}, so this is owed again.`,
    (sum) => `Die Bank hat ${sum} zurückgebucht; der Betrag ist wieder offen.`,
    (sum) => `Банк відкликав ${sum}, тож цю суму знову треба сплатити.`,
  ],
  declinedOnce: [
    "The payment was declined. You can try another card.",
    "Die Zahlung wurde abgelehnt. Sie können eine andere Karte versuchen.",
    "Платіж відхилено. Спробуйте іншу картку.",
  ],
  notFinished: [
    "The payment was not completed. You can try again.",
    "Die Zahlung wurde nicht abgeschlossen. Sie können es erneut versuchen.",
    "Оплату не завершено. Можна спробувати ще раз.",
  ],
  notCharged: ["Nothing was charged.", "Es wurde nichts abgebucht.", "Кошти не списано."],
  noForm: [
    "The payment form could not be loaded. Please check your connection and any content blocker.",
    "Das Zahlungsformular konnte nicht geladen werden. Bitte prüfen Sie Verbindung und Werbeblocker.",
    "Не вдалося завантажити форму оплати. Перевірте з’єднання та блокувальник реклами.",
  ],
});

export const toSubject = words({
  booking: ["To the booking", "Zur Buchung", "До бронювання"],
  quote: ["To the order", "Zum Auftrag", "До замовлення"],
  invoice: ["To the invoice", "Zur Rechnung", "До рахунку"],
});

export const failures = words({
  declined: [
    "The bank has declined the payment.",
    "Die Bank hat die Zahlung abgelehnt.",
    "Банк відхилив платіж.",
  ],
  expired: [
    "The time to pay has run out.",
    "Die Zahlungsfrist ist abgelaufen.",
    "Час на оплату минув.",
  ],
  cancelled: [
    "This payment was cancelled.",
    "Diese Zahlung wurde abgebrochen.",
    "Цей платіж скасовано.",
  ],
});

export const refunds = words({
  pending: [
    (sum: string) => `A refund of ${sum} is on its way.`,
    (sum) => `Eine Erstattung von ${sum} ist unterwegs.`,
    (sum) => `Повернення ${sum} обробляється.`,
  ],
  succeeded: [
    (sum: string) => `${sum} was refunded.`,
    (sum) => `${sum} wurden erstattet.`,
    (sum) => `Повернуто ${sum}.`,
  ],
  failed: [
    (sum: string) => `The refund of ${sum} has failed. Please contact the management.`,
    (sum) =>
      `Die Erstattung von ${sum} ist fehlgeschlagen. Bitte wenden Sie sich an die Verwaltung.`,
    (sum) => `Не вдалося повернути ${sum}. Зверніться до управителя.`,
  ],
});

export const explain = words({
  ALREADY_PAID: ["This is paid already.", "Das ist bereits bezahlt.", "Це вже сплачено."],
  PAYMENT_ENDED: [
    "This payment has ended.",
    "Diese Zahlung ist beendet.",
    "Цей платіж уже закрито.",
  ],
  PAYMENT_EXPIRED: [
    "The time to pay has run out.",
    "Die Zahlungsfrist ist abgelaufen.",
    "Час на оплату минув.",
  ],
  PAYMENT_UNDER_WAY: [
    "The payment is already on its way.",
    "Die Zahlung ist bereits unterwegs.",
    "Платіж уже обробляється.",
  ],
  PAYMENTS_OFF: [
    "Payment by card is not set up here.",
    "Kartenzahlung ist hier nicht eingerichtet.",
    "Оплату карткою тут не налаштовано.",
  ],
  CONNECTED_ACCOUNT_RESTRICTED: [
    "The building can't take card payments at the moment. Please tell the management.",
    "Das Haus kann gerade keine Kartenzahlungen annehmen. Bitte informieren Sie die Verwaltung.",
    "Будинок зараз не може приймати оплату карткою. Повідомте управителя.",
  ],
});

export const onboarding = words({
  openAccount: [
    "Open an account at Stripe",
    "Konto bei Stripe eröffnen",
    "Відкрити рахунок у Stripe",
  ],
  continue: ["Continue at Stripe", "Bei Stripe fortfahren", "Продовжити у Stripe"],
  needsMore: [
    "Stripe needs more details.",
    "Stripe braucht weitere Angaben.",
    "Stripe потребує додаткових даних.",
  ],
});

export const connected = words({
  onboarding: ["Not finished", "Nicht abgeschlossen", "Не завершено"],
  active: ["Active", "Aktiv", "Активний"],
  restricted: ["Restricted", "Eingeschränkt", "Обмежено"],
});
