/**
 * Converts an entry of a CAMT file (`Ntry`) and its payments (`TxDtls`) into credits and debits. The functions are
 * pure.
 */
import { excerpt } from "#backbone/basics";
import {
  type Entry,
  type IdentityFields,
  type PaymentDetails,
  parseBankDay,
  parseBankReference,
  parseMinorUnits,
  sumAmounts,
} from "./parsed-statement.ts";

/**
 * An XML element, flattened into the list of its descendants' text values in document order. Each value has its path
 * relative to the element, such as `BookgDt/Dt`.
 */
export type XmlElement = { path: string; text: string; currency: string }[];

const findValue = (element: XmlElement, ...paths: readonly string[]) =>
  element.find(({ path }) => paths.includes(path));

export const findText = (
  element: XmlElement,
  ...paths: readonly string[]
): string | undefined => findValue(element, ...paths)?.text;

const findTexts = (element: XmlElement, ...paths: readonly string[]): string[] =>
  element.filter(({ path }) => paths.includes(path)).map(({ text }) => text);

/** Returns the first amount at one of the paths that is in this currency, in minor units. */
export function findAmount(
  element: XmlElement,
  currency: string,
  ...paths: readonly string[]
): number | undefined {
  const value = element.find(
    (candidate) => candidate.currency === currency && paths.includes(candidate.path),
  );
  return value && parseMinorUnits(value.text, currency);
}

const AMOUNT_PATHS = ["Amt", "AmtDtls/TxAmt/Amt"];
const OTHER_AMOUNT_PATHS = ["AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt"];
const CHARGES_PATHS = ["Chrgs/TtlChrgsAndTaxAmt", "Chrgs/Amt", "Chrgs/Rcrd/Amt"];
const BOOKING_DATE_PATHS = ["BookgDt/Dt", "BookgDt/DtTm"];
const BANK_REFERENCE_PATHS = ["AcctSvcrRef", "Refs/AcctSvcrRef"];
const REMITTANCE_PATHS = ["RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref"];
const EXTRA_REMITTANCE_PATHS = ["RmtInf/Strd/RfrdDocInf/Nb", "RmtInf/Strd/AddtlRmtInf"];
/** The ISO bank transaction codes for a returned transfer and for an unpaid direct debit. */
const RETURN_CODES = ["RRTN", "UPDD"];
/**
 * The maximum number of characters kept of a batch's joined payment texts, because a batch may have thousands of
 * payments.
 */
const MAX_BATCH_TEXT_LENGTH = 1_000;

const readSign = (element: XmlElement): number | undefined => {
  const direction = findText(element, "CdtDbtInd");
  return direction === "CRDT" ? 1 : direction === "DBIT" ? -1 : undefined;
};

/**
 * Converts a CAMT entry into one result for each of its payments. A batch (an entry with several payments) stays one
 * result if the amounts of its payments don't add up to its total.
 * @param ownIban the IBAN of the account that the statement is for
 */
export function parseCamtEntry(
  entry: XmlElement,
  payments: readonly XmlElement[],
  ownIban: string | undefined,
  fail: (fault: string) => never,
): Entry[] {
  const [firstPayment = []] = payments;
  const { text, currency } =
    findValue(entry, ...AMOUNT_PATHS) ??
    findValue(firstPayment, ...AMOUNT_PATHS) ??
    fail("An entry has no amount.");
  const minorUnits =
    parseMinorUnits(text, currency) ?? fail(`${text} ${currency} is no amount of money.`);
  const sign =
    readSign(entry) ??
    readSign(firstPayment) ??
    fail("An entry is neither a credit nor a debit (CdtDbtInd).");
  const pending = (findText(entry, "Sts", "Sts/Cd", "Sts/Prtry") ?? "BOOK") !== "BOOK";
  const bookedOn = findText(entry, ...BOOKING_DATE_PATHS)?.slice(0, 10) ?? "";
  const day =
    parseBankDay(bookedOn) ??
    parseBankDay(findText(entry, "ValDt/Dt", "ValDt/DtTm")?.slice(0, 10) ?? "") ??
    null;
  const isBatch = payments.length > 1;
  const reference =
    findText(entry, ...BANK_REFERENCE_PATHS) ??
    (isBatch ? null : findText(firstPayment, ...BANK_REFERENCE_PATHS));
  const statementLine = {
    total: sign * minorUnits,
    reference: parseBankReference(reference),
  };
  // These values are read only once, because every payment of a batch inherits them from the entry.
  const entryDefaults = {
    reference: findText(entry, ...BANK_REFERENCE_PATHS),
    reversal: isReversal(entry),
    note: findText(entry, "AddtlNtryInf") ?? "",
  };

  const buildEntry = (payment: XmlElement, amount: number): Entry => {
    if (day === null && amount > 0 && !pending)
      fail("An entry does not say on which day it was booked.");
    const reversal = entryDefaults.reversal || isReversal(payment);
    const statedAmount = (isBatch && findValue(payment, ...AMOUNT_PATHS)) || {
      text,
      currency,
    };
    const payer = readParty(payment, "Dbtr");
    const identity: IdentityFields = [
      bookedOn || (day ?? ""),
      parseMinorUnits(statedAmount.text, statedAmount.currency) ?? Math.abs(amount),
      statedAmount.currency,
      findText(payment, ...BANK_REFERENCE_PATHS) ?? entryDefaults.reference ?? null,
      payer.name,
      payer.iban,
      readRemittance(payment).join(" "),
    ];
    return {
      ...readCounterparty(payment, { isCredit: amount > 0, reversal, ownIban }),
      text: buildPaymentText(payment, entryDefaults.note),
      day,
      amount,
      currency,
      pending,
      reversal,
      unsplit: false,
      booking: statementLine,
      identity,
    };
  };

  if (!isBatch) return [buildEntry(firstPayment, statementLine.total)];
  const charges = findAmount(entry, currency, ...CHARGES_PATHS) ?? 0;
  const parts = splitBatch(payments, {
    sign,
    total: statementLine.total,
    currency,
    charges,
  });
  if (parts) return parts.map(({ payment, amount }) => buildEntry(payment, amount));
  const texts = excerpt(
    payments.flatMap(readRemittance).join(" "),
    MAX_BATCH_TEXT_LENGTH,
  );
  return [
    {
      ...buildEntry(firstPayment, statementLine.total),
      name: null,
      iban: null,
      text: texts,
      unsplit: true,
    },
  ];
}

/**
 * Returns the payments of a batch with their signed amounts. If the bank has deducted charges from the batch, they are
 * returned as one more debit. Returns undefined if the amounts don't add up to the batch's total.
 */
function splitBatch(
  payments: readonly XmlElement[],
  batch: { sign: number; total: number; currency: string; charges: number },
): { payment: XmlElement; amount: number }[] | undefined {
  const { sign, total, currency, charges } = batch;
  const applySigns = (getSign: (payment: XmlElement) => number) =>
    payments.map((payment) => {
      const minorUnits =
        findAmount(payment, currency, ...AMOUNT_PATHS) ??
        findAmount(payment, currency, ...OTHER_AMOUNT_PATHS);
      return { payment, amount: getSign(payment) * (minorUnits ?? Number.NaN) };
    });
  const withStatedSigns = applySigns((payment) => readSign(payment) ?? sign);
  // Return the first of three interpretations whose amounts add up to the total. The second gives every payment the
  // batch's sign, because in a batch of returned payments some banks keep each payment's original direction.
  return [
    withStatedSigns,
    applySigns(() => sign),
    [...withStatedSigns, { payment: [], amount: -charges }],
  ].find((parts) => sumAmounts(parts) === total);
}

const isReversal = (element: XmlElement): boolean =>
  element.some(
    ({ path, text }) =>
      (path === "RvslInd" && (text === "true" || text === "1")) ||
      (path === "BkTxCd/Domn/Fmly/SubFmlyCd" && RETURN_CODES.includes(text)) ||
      path.startsWith("RtrInf/"),
  );

type Party = Pick<PaymentDetails, "name" | "iban">;

const readName = (payment: XmlElement, role: string): string | null =>
  findText(payment, `RltdPties/${role}/Nm`, `RltdPties/${role}/Pty/Nm`) ?? null;

const readParty = (payment: XmlElement, role: "Dbtr" | "Cdtr"): Party => ({
  name: readName(payment, role),
  iban: findText(payment, `RltdPties/${role}Acct/Id/IBAN`) ?? null,
});

/**
 * Returns the other party of a payment: the debtor of a credit, or the creditor of a debit. A reversal keeps the roles
 * of the original payment. Some banks swap the roles, so the opposite role is used if the expected party of a reversal
 * is empty or is our own account.
 */
function readCounterparty(
  payment: XmlElement,
  {
    isCredit,
    reversal,
    ownIban,
  }: { isCredit: boolean; reversal: boolean; ownIban: string | undefined },
): Party {
  const [role, oppositeRole] =
    isCredit === reversal ? (["Cdtr", "Dbtr"] as const) : (["Dbtr", "Cdtr"] as const);
  const { name, iban } = readParty(payment, role);
  if (reversal && (iban === ownIban || (name ?? iban) === null))
    return readParty(payment, oppositeRole);
  return { name: name ?? readName(payment, `Ultmt${role}`), iban };
}

const readRemittance = (payment: XmlElement): string[] =>
  payment
    .filter(
      ({ path, text }) =>
        REMITTANCE_PATHS.includes(path) ||
        (path === "Refs/EndToEndId" && text !== "NOTPROVIDED"),
    )
    .map(({ text }) => text);

/**
 * Joins the remittance information of a payment into one text. If the payer has sent none, the bank's own note is
 * added, because nothing else describes the payment.
 */
function buildPaymentText(payment: XmlElement, entryNote: string): string {
  const hasNoRemittance = !findValue(
    payment,
    ...REMITTANCE_PATHS,
    ...EXTRA_REMITTANCE_PATHS,
  );
  const note = hasNoRemittance ? (findText(payment, "AddtlTxInf") ?? entryNote) : "";
  return [
    ...readRemittance(payment),
    ...findTexts(payment, ...EXTRA_REMITTANCE_PATHS),
    note,
  ]
    .filter(Boolean)
    .join(" ");
}
