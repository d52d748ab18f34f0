/**
 * Formats and parses the `cause` of a ledger entry, which says what has happened to which record, as in
 * `invoice.issued/{invoiceId}`. For a decision about a bank transfer, the transfer's version and the index of the part
 * follow, as in `transfer.matched/{transferId}/3/1`.
 */

interface Cause {
  /** What has happened, such as `invoice.issued`. */
  step: string;
  id: string;
  /** The version of the bank transfer. It is meaningful only in the cause of a decision about a transfer. */
  version: number | undefined;
  part: number;
}

export const formatDecisionCause = ({ step, id, version, part }: Cause): string =>
  `${step}/${id}/${version}${part ? `/${part}` : ""}`;

export function parseCause(cause: string): Cause {
  const [step = "", id = "", version, part = 0] = cause.split("/");
  return { step, id, version: version ? Number(version) : undefined, part: Number(part) };
}
