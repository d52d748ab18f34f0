import type { VNode } from "preact";
import { words } from "../../language/language.ts";
import { OwnAccount } from "../../payments/connected-account.tsx";

const t = words({
  title: ["Payment through Stripe", "Auszahlung über Stripe", "Виплати через Stripe"],
  without: [
    "With your own account at Stripe, you get what customers have paid by card without waiting for the management's transfer.",
    "Mit einem eigenen Konto bei Stripe erhalten Sie Kartenzahlungen Ihrer Kunden, ohne auf die Überweisung der Verwaltung zu warten.",
    "Із власним рахунком у Stripe ви отримуєте карткові платежі клієнтів, не чекаючи на переказ управителя.",
  ],
  onboarding: [
    "Nothing is sent there yet.",
    "Dorthin wird noch nichts ausgezahlt.",
    "Туди ще нічого не надходить.",
  ],
  active: [
    "Your earnings are sent there.",
    "Ihre Einnahmen werden dorthin ausgezahlt.",
    "Ваш заробіток надходить туди.",
  ],
  restricted: [
    "Nothing can be sent there at the moment.",
    "Dorthin kann zurzeit nichts ausgezahlt werden.",
    "Зараз туди нічого не можна надіслати.",
  ],
});

export const Transfers = (): VNode => (
  <OwnAccount title={t.title} without={t.without} help={t} />
);
