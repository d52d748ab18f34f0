/** What the journal calls the entries that no document of their own explains. Pure. */
import type { Messages } from "#shared/messages";

type Label = keyof Messages["journal"];

/** By the beginning of an entry's cause; the first that fits counts. */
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

export const labelOf = (cause: string): Label | undefined =>
  LABELS.find(([starts]) => starts.some((start) => cause.startsWith(start)))?.[1];
