/**
 * The `cause` of a ledger entry says what has happened, and to which record: `invoice.issued/{invoiceId}`. A decision about a
 * bank transfer adds the transfer's version and, if it was split, the part: `transfer.matched/{transferId}/3/1`.
 */

interface Cause {
  /** Such as `invoice.issued`. */
  step: string;
  id: string;
  /** Only meaningful for a decision about a transfer. */
  version: number | undefined;
  part: number;
}

export const formatDecisionCause = ({ step, id, version, part }: Cause): string =>
  `${step}/${id}/${version}${part ? `/${part}` : ""}`;

export function parseCause(cause: string): Cause {
  const [step = "", id = "", version, part = 0] = cause.split("/");
  return { step, id, version: version ? Number(version) : undefined, part: Number(part) };
}
