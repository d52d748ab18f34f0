/** How a test card or test bank account behaves. The card numbers and IBANs are taken from Stripe's test mode. */
export interface TestCard {
  /** The text that the payment page shows next to the number. */
  readonly description: string;
  /** The bank's reason for declining the payment. If it is absent, the payment succeeds. */
  readonly declined?: string;
  /** The cardholder must confirm the payment on a 3-D Secure page. */
  readonly needs3ds?: true;
  /**
   * The payment page responds immediately, but the payment succeeds only after the sandbox's delay (the option
   * `lateMs`).
   */
  readonly isDelayed?: true;
  readonly webhook?: "twice" | "before the answer";
  /**
   * Marks a direct debit, which only some payments accept. A debit succeeds or is declined only after the sandbox's
   * delay.
   */
  readonly isDebit?: true;
  readonly disputed?: "inquiry" | "chargeback" | "bounce";
  /** The payment page responds with status 500, although the card is charged. */
  readonly showsErrorPage?: true;
  /** Every refund of the payment gets the status `failed`. */
  readonly keepsRefunds?: true;
}

export const CARDS: Readonly<Record<string, TestCard>> = {
  "4242424242424242": { description: "succeeds" },
  "4000000000000002": {
    description: "is declined",
    declined: "The bank has declined the card.",
  },
  "4000000000009995": {
    description: "has no money",
    declined: "There is not enough money on the card.",
  },
  "4000000000003155": { description: "asks for 3-D Secure", needs3ds: true },
  "4000000000000077": { description: "succeeds, told twice", webhook: "twice" },
  "4000000000000341": { description: "succeeds 20 s late", isDelayed: true },
  "4000000000000259": {
    description: "succeeds, and is disputed later",
    disputed: "chargeback",
  },
  "4000000000006975": {
    description: "succeeds, told before the page answers",
    webhook: "before the answer",
  },
  "4000000000000119": {
    description: "is charged, and the page breaks",
    showsErrorPage: true,
  },
  "4000000000005126": { description: "succeeds; refunds fail", keepsRefunds: true },
  "4000000000001976": {
    description: "succeeds; the bank makes an inquiry later",
    disputed: "inquiry",
  },
  DE89370400440532013000: {
    description: "direct debit: succeeds 20 s late",
    isDebit: true,
  },
  DE62370400440532013001: {
    description: "direct debit: fails 20 s late",
    isDebit: true,
    declined: "The bank has refused the debit.",
  },
  DE35370400440532013002: {
    description: "direct debit: succeeds, and bounces later",
    isDebit: true,
    disputed: "bounce",
  },
};

/** Returns the test card or test bank account with this number. Spaces and hyphens in the number are ignored. */
export const findTestCard = (number: string): TestCard | undefined =>
  CARDS[number.replace(/[\s-]/g, "")];
