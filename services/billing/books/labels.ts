/** What the journal calls the entries that no document of their own explains. Pure. */
import type { Language } from "../invoicing/model.ts";

type Label = Readonly<Record<Language, string>>;

/** By the beginning of an entry's cause; the first that fits counts. */
const LABELS: readonly (readonly [starts: readonly string[], Label])[] = [
  [["opening."], { en: "Opening balance", de: "Anfangssaldo", uk: "Початкове сальдо" }],
  [["write_off."], { en: "Written off", de: "Ausbuchung", uk: "Списання боргу" }],
  [["receipt.", "payment.succeeded"], { en: "Payment", de: "Zahlung", uk: "Оплата" }],
  [
    ["repayment.", "transfer.repaid"],
    { en: "Credit paid back", de: "Auszahlung von Guthaben", uk: "Повернення переплати" },
  ],
  [
    ["payment.returned", "transfer.returned"],
    { en: "Returned payment", de: "Rückbuchung", uk: "Відкликаний платіж" },
  ],
  [["transfer.fee"], { en: "Bank's fee", de: "Bankgebühr", uk: "Комісія банку" }],
  [["transfer.cash"], { en: "Cash", de: "Bargeld", uk: "Готівка" }],
  [
    ["transfer.withdrawn"],
    { en: "Withdrawn statement", de: "Zurückgezogener Auszug", uk: "Відкликана виписка" },
  ],
  [
    ["payment.fee", "dispute.fee", "provider.fee"],
    {
      en: "Payment provider's fee",
      de: "Gebühr des Zahlungsdienstes",
      uk: "Комісія платіжного сервісу",
    },
  ],
  [
    ["dispute.", "payment.reinstated"],
    { en: "Disputed payment", de: "Angefochtene Zahlung", uk: "Оскаржений платіж" },
  ],
  [
    ["provider.payout"],
    {
      en: "Payment provider's payout",
      de: "Auszahlung des Zahlungsdienstes",
      uk: "Виплата платіжного сервісу",
    },
  ],
  [
    ["provider.other"],
    {
      en: "Other movement at the payment provider",
      de: "Sonstiger Umsatz beim Zahlungsdienst",
      uk: "Інша операція в платіжному сервісі",
    },
  ],
];

export const labelOf = (cause: string): Label | undefined =>
  LABELS.find(([starts]) => starts.some((start) => cause.startsWith(start)))?.[1];
