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
  byReference: AccountIds;
  /** The accounts whose invoice number is in the text. A number has no check digits, so it may be mistyped. */
  byInvoiceNumber: AccountIds;
  /**
   * The accounts that the invoice number points to if a space in it is ignored, as when `LIME-2026-1 7` is read as
   * `LIME-2026-17`.
   */
  byNumberWithoutSpace: AccountIds;
  byIban: AccountIds;
  bySenderName: AccountIds;
  /** True if the sender's name matches only payers of other buildings that share this bank account. */
  isSenderElsewhere: boolean;
  /** For each name in the transfer's text, the accounts that the name may refer to. */
  byNameInText: readonly AccountIds[];
  byAmount: AccountIds;
}

export interface Match {
  accountIds: AccountIds;
  /** True if the match is reliable enough to store the sender's IBAN on the accounts. */
  isSure: boolean;
}

/**
 * The result of identifying a transfer's payer. `conflict` means that the transfer's details point to different payers,
 * and `unknown` means that they don't identify a single payer.
 */
export type MatchResult = Match | "conflict" | "unknown";

const supports = (clue: AccountIds, payers: AccountIds): boolean =>
  payers.some((id) => clue.includes(id));
const contradicts = (clue: AccountIds, payers: AccountIds): boolean =>
  clue.length > 0 && !supports(clue, payers);

/**
 * Identifies the payer of a transfer that has a payment reference. The reference is trusted whoever the sender is,
 * because anybody may pay somebody else's invoice. But if both a name in the text and the amount point to another
 * payer, the result is a conflict: the sender has probably reused an old transfer without changing its reference.
 */
function decideByReference({
  byReference,
  byInvoiceNumber,
  bySenderName,
  byNameInText,
  byAmount,
}: Evidence): MatchResult {
  const accountIds = [...byReference, ...byInvoiceNumber];
  const namedPayers = byNameInText.filter((name) => !supports(name, bySenderName)).flat();
  if (
    contradicts(namedPayers, accountIds) &&
    contradicts(byAmount, accountIds) &&
    supports(byAmount, namedPayers)
  )
    return "conflict";
  return { accountIds, isSure: !contradicts(bySenderName, accountIds) };
}

function decideByInvoiceNumber({
  byInvoiceNumber,
  byNumberWithoutSpace,
  byIban,
  bySenderName,
  byNameInText,
  byAmount,
}: Evidence): MatchResult {
  const isKnownIban = supports(byIban, byInvoiceNumber);
  const isPayerNamed = [bySenderName, ...byNameInText].some((clue) =>
    supports(clue, byInvoiceNumber),
  );
  // Collect the clues that could point to another payer than the invoice number does. The sender's name is ignored if
  // the IBAN belongs to the invoice's payer. The amount may equal another payer's debt by chance, so it is ignored if
  // the IBAN or a name confirms the invoice's payer.
  const clues = [
    byIban,
    ...byNameInText,
    ...(isKnownIban ? [] : [bySenderName]),
    ...(isKnownIban || isPayerNamed ? [] : [byAmount, byNumberWithoutSpace]),
  ];
  if (clues.some((clue) => contradicts(clue, byInvoiceNumber))) return "conflict";
  const amountFitsPayer =
    byAmount.length > 0 && byAmount.every((id) => byInvoiceNumber.includes(id));
  return { accountIds: byInvoiceNumber, isSure: isPayerNamed || amountFitsPayer };
}

/**
 * Identifies the payer by the sender's IBAN, for a transfer without a reference or an invoice number. Several payer
 * accounts may have the same IBAN, as when a father pays for two children. The names in the text and the amount must
 * then rule out all but one account.
 */
function decideByIban({
  byIban,
  bySenderName,
  byNameInText,
  byAmount,
}: Evidence): MatchResult {
  const accountIds = byIban.filter(
    (id) => ![...byNameInText, byAmount].some((clue) => contradicts(clue, [id])),
  );
  if (accountIds.length === 0 || contradicts(bySenderName, byIban)) return "conflict";
  return accountIds.length === 1 ? { accountIds, isSure: false } : "unknown";
}

export function identifyPayer(evidence: Evidence): MatchResult {
  if (evidence.byReference.length > 0) return decideByReference(evidence);
  if (evidence.byInvoiceNumber.length > 0) return decideByInvoiceNumber(evidence);
  return evidence.byIban.length > 0 ? decideByIban(evidence) : "unknown";
}
