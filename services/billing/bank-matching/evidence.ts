/** Weighs the signs of whose money a credit is (docs/developers/bank-files.md). Pure. */

type AccountIds = readonly string[];

/** The accounts that each sign points to. An empty list says nothing. */
export interface Evidence {
  /** A reference has check digits. */
  reference: AccountIds;
  /** An invoice number has none. */
  number: AccountIds;
  /** A number that a blank may have cut, read as a whole. */
  joinedNumber: AccountIds;
  iban: AccountIds;
  sender: AccountIds;
  /** Only payers of other buildings with this bank account have the sender's name. */
  isSenderNextDoor: boolean;
  /** One list for each name in the text. */
  text: readonly AccountIds[];
  amount: AccountIds;
}

export interface Match {
  accountIds: AccountIds;
  /** Whether the accounts may learn the sender's IBAN from it. */
  isSure: boolean;
}

/** `conflict`: a sign points to another payer. `unknown`: the signs do not single out a payer. */
export type Verdict = Match | "conflict" | "unknown";

const supports = (sign: AccountIds, payers: AccountIds): boolean =>
  payers.some((id) => sign.includes(id));
const opposes = (sign: AccountIds, payers: AccountIds): boolean =>
  sign.length > 0 && !supports(sign, payers);

/** Anybody may pay somebody else's invoice. But a template that is reused for a third person has their name and amount. */
function weighReference({ reference, number, sender, text, amount }: Evidence): Verdict {
  const accountIds = [...reference, ...number];
  const named = text.filter((name) => !supports(name, sender)).flat();
  if (
    opposes(named, accountIds) &&
    opposes(amount, accountIds) &&
    supports(amount, named)
  )
    return "conflict";
  return { accountIds, isSure: !opposes(sender, accountIds) };
}

function weighNumber({
  number,
  joinedNumber,
  iban,
  sender,
  text,
  amount,
}: Evidence): Verdict {
  const isKnown = supports(iban, number);
  const isNamed = [sender, ...text].some((sign) => supports(sign, number));
  // A known IBAN explains its sender's name. An amount may equal a neighbour's by chance, so two better signs outweigh it.
  const signs = [
    iban,
    ...text,
    ...(isKnown ? [] : [sender]),
    ...(isKnown || isNamed ? [] : [amount, joinedNumber]),
  ];
  if (signs.some((sign) => opposes(sign, number))) return "conflict";
  const isOwnAmount = amount.length > 0 && amount.every((id) => number.includes(id));
  return { accountIds: number, isSure: isNamed || isOwnAmount };
}

/** An IBAN may pay for several people; then the text and the amount must leave one of them. */
function weighIban({ iban, sender, text, amount }: Evidence): Verdict {
  const accountIds = iban.filter(
    (id) => ![...text, amount].some((sign) => opposes(sign, [id])),
  );
  if (accountIds.length === 0 || opposes(sender, iban)) return "conflict";
  return accountIds.length === 1 ? { accountIds, isSure: false } : "unknown";
}

export function weigh(evidence: Evidence): Verdict {
  if (evidence.reference.length > 0) return weighReference(evidence);
  if (evidence.number.length > 0) return weighNumber(evidence);
  return evidence.iban.length > 0 ? weighIban(evidence) : "unknown";
}
