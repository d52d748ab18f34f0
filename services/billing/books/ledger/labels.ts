/**
 * Chooses the label that the journal shows for ledger entries that have no document of their own, such as opening
 * balances. The code is pure.
 */
import type { Messages } from "#shared/messages";

type Label = keyof Messages["journal"];

/** Maps prefixes of an entry's `cause` to the translation key of its label. The first matching row is used. */
const LABELS: readonly (readonly [starts: readonly string[], Label])[] = [
  [["opening."], "opening"],
  [["write_off."], "writeOff"],
  [["receipt.", "payment.succeeded"], "payment"],
  [["repayment.", "transfer.repaid"], "repayment"],
  [["payment.returned", "transfer.returned"], "returned"],
  [["transfer.fee"], "bankFee"],
  [["transfer.cash"], "cash"],
  [["transfer.withdrawn"], "withdrawn"],
  [["payment.fee", "dispute.fee", "provider.fee"], "providerFee"],
  [["dispute.", "payment.reinstated"], "dispute"],
  [["provider.payout"], "providerPayout"],
  [["provider.other"], "providerOther"],
];

export const findLabel = (cause: string): Label | undefined =>
  LABELS.find(([prefixes]) => prefixes.some((prefix) => cause.startsWith(prefix)))?.[1];
