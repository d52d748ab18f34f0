/** Test cards and bank accounts, with the numbers of Stripe's. */
export interface Outcome {
  /** Description on the payment page. */
  readonly says: string;
  /** The bank's reason for declining. Absent: the payment succeeds, possibly later. */
  readonly declined?: string;
  /** Requires confirmation by the cardholder. */
  readonly asks?: true;
  /** The page responds first; the payment succeeds after `lateMs`. */
  readonly late?: true;
  readonly webhook?: "twice" | "before the answer";
  /** A direct debit, which only some payments offer. It is always late; `declined` comes late too. */
  readonly isDebit?: true;
  readonly disputed?: "inquiry" | "chargeback" | "bounce";
  /** The page responds with 500, although the card is charged. */
  readonly breaks?: true;
  /** Refunds are accepted, but fail later. */
  readonly keepsRefunds?: true;
}

export const CARDS: Readonly<Record<string, Outcome>> = {
  "4242424242424242": { says: "succeeds" },
  "4000000000000002": {
    says: "is declined",
    declined: "The bank has declined the card.",
  },
  "4000000000009995": {
    says: "has no money",
    declined: "There is not enough money on the card.",
  },
  "4000000000003155": { says: "asks for 3-D Secure", asks: true },
  "4000000000000077": { says: "succeeds, told twice", webhook: "twice" },
  "4000000000000341": { says: "succeeds 20 s late", late: true },
  "4000000000000259": { says: "succeeds, and is disputed later", disputed: "chargeback" },
  "4000000000006975": {
    says: "succeeds, told before the page answers",
    webhook: "before the answer",
  },
  "4000000000000119": { says: "is charged, and the page breaks", breaks: true },
  "4000000000005126": { says: "succeeds; refunds fail", keepsRefunds: true },
  "4000000000001976": {
    says: "succeeds; the bank makes an inquiry later",
    disputed: "inquiry",
  },
  DE89370400440532013000: { says: "direct debit: succeeds 20 s late", isDebit: true },
  DE62370400440532013001: {
    says: "direct debit: fails 20 s late",
    isDebit: true,
    declined: "The bank has refused the debit.",
  },
  DE35370400440532013002: {
    says: "direct debit: succeeds, and bounces later",
    isDebit: true,
    disputed: "bounce",
  },
};

/** @param number as typed by people */
export const outcomeOf = (number: string): Outcome | undefined =>
  CARDS[number.replace(/[\s-]/g, "")];
