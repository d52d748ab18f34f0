/**
 * Decides which payer an incoming transfer belongs to, by weighing clues such as the reference, the IBAN and the
 * amount. The rules are in docs/developers/bank-files.md. The functions are pure.
 */

type AccountIds = readonly string[];

/**
 * For each clue in an incoming transfer, the ids of the payer accounts that it points to. An empty list means that the
 * clue points to nobody.
 */
export interface Evidence {
  /**
   * The accounts whose payment reference is in the text. This is the strongest clue, because a reference has check
   * digits.
   */
  reference: AccountIds;
  /** The accounts whose invoice number is in the text. A number has no check digits, so it may be mistyped. */
  number: AccountIds;
  /**
   * The accounts that the invoice number points to if a space in it is ignored, as when `LIME-2026-1 7` is read as
   * `LIME-2026-17`.
   */
  joinedNumber: AccountIds;
  iban: AccountIds;
  sender: AccountIds;
  /** True if the sender's name matches only payers of other buildings that share this bank account. */
  isSenderElsewhere: boolean;
  /** For each name in the transfer's text, the accounts that the name may refer to. */
  text: readonly AccountIds[];
  amount: AccountIds;
}

export interface Match {
  accountIds: AccountIds;
  /** True if the match is reliable enough to store the sender's IBAN on the accounts. */
  isSure: boolean;
}

/**
 * The result of weighing the evidence. `conflict` means that the clues point to different payers, and `unknown` means
 * that they don't identify a single payer.
 */
export type Verdict = Match | "conflict" | "unknown";

const supports = (clue: AccountIds, payers: AccountIds): boolean =>
  payers.some((id) => clue.includes(id));
const opposes = (clue: AccountIds, payers: AccountIds): boolean =>
  clue.length > 0 && !supports(clue, payers);

/**
 * Decides a transfer that has a payment reference. The reference is trusted whoever the sender is, because anybody may
 * pay somebody else's invoice. But if the text names another payer and the amount points to that payer too, the result
 * is a conflict: the sender has probably reused an old transfer without changing its reference.
 */
function weighReference({ reference, number, sender, text, amount }: Evidence): Verdict {
  const accountIds = [...reference, ...number];
  const namedPayers = text.filter((name) => !supports(name, sender)).flat();
  if (
    opposes(namedPayers, accountIds) &&
    opposes(amount, accountIds) &&
    supports(amount, namedPayers)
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
  const isKnownIban = supports(iban, number);
  const isNamed = [sender, ...text].some((clue) => supports(clue, number));
  // Collect the clues that can contradict the invoice number. The sender's name is ignored if the IBAN is the payer's.
  // An amount may equal another payer's debt by chance, so it is ignored if the IBAN or a name supports the number.
  const clues = [
    iban,
    ...text,
    ...(isKnownIban ? [] : [sender]),
    ...(isKnownIban || isNamed ? [] : [amount, joinedNumber]),
  ];
  if (clues.some((clue) => opposes(clue, number))) return "conflict";
  const isOwnAmount = amount.length > 0 && amount.every((id) => number.includes(id));
  return { accountIds: number, isSure: isNamed || isOwnAmount };
}

/**
 * Decides a transfer for which only the IBAN is known. Several payers may have the same IBAN, as when a father pays for
 * two children. The names in the text and the amount must then rule out all but one of them.
 */
function weighIban({ iban, sender, text, amount }: Evidence): Verdict {
  const accountIds = iban.filter(
    (id) => ![...text, amount].some((clue) => opposes(clue, [id])),
  );
  if (accountIds.length === 0 || opposes(sender, iban)) return "conflict";
  return accountIds.length === 1 ? { accountIds, isSure: false } : "unknown";
}

export function weighEvidence(evidence: Evidence): Verdict {
  if (evidence.reference.length > 0) return weighReference(evidence);
  if (evidence.number.length > 0) return weighNumber(evidence);
  return evidence.iban.length > 0 ? weighIban(evidence) : "unknown";
}
