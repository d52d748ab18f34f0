/** Turns an entry of a CAMT file (`Ntry`) and its payments (`TxDtls`) into credits and debits. Pure. */
import { excerpt } from "#backbone/basics";
import {
  type Details,
  dayOf,
  type Entry,
  type Identity,
  minorOf,
  referenceOrNull,
  sumOf,
} from "./credit.ts";

/** The values below an XML element, in the file's order, each with its path from there. */
export type Element = { place: string; text: string; currency: string }[];

const valueAt = (element: Element, ...places: readonly string[]) =>
  element.find(({ place }) => places.includes(place));

export const textAt = (
  element: Element,
  ...places: readonly string[]
): string | undefined => valueAt(element, ...places)?.text;

const textsAt = (element: Element, ...places: readonly string[]): string[] =>
  element.filter(({ place }) => places.includes(place)).map(({ text }) => text);

/** The first of the amounts that is in this currency, in minor units. */
export function minorIn(
  element: Element,
  currency: string,
  ...places: readonly string[]
): number | undefined {
  const value = element.find(
    (one) => one.currency === currency && places.includes(one.place),
  );
  return value && minorOf(value.text, currency);
}

const AMOUNT = ["Amt", "AmtDtls/TxAmt/Amt"];
const OTHER_AMOUNT = ["AmtDtls/CntrValAmt/Amt", "AmtDtls/InstdAmt/Amt"];
const CHARGES = ["Chrgs/TtlChrgsAndTaxAmt", "Chrgs/Amt", "Chrgs/Rcrd/Amt"];
const BOOKED_ON = ["BookgDt/Dt", "BookgDt/DtTm"];
const BANK_REFERENCE = ["AcctSvcrRef", "Refs/AcctSvcrRef"];
const REMITTANCE = ["RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref"];
const MORE_REMITTANCE = ["RmtInf/Strd/RfrdDocInf/Nb", "RmtInf/Strd/AddtlRmtInf"];
/** ISO's bank transaction codes for a returned transfer and an unpaid direct debit. */
const RETURNS = ["RRTN", "UPDD"];
/** Characters. A batch may have thousands of texts. */
const UNSPLIT_TEXT = 1_000;

const signOf = (element: Element): number | undefined => {
  const direction = textAt(element, "CdtDbtInd");
  return direction === "CRDT" ? 1 : direction === "DBIT" ? -1 : undefined;
};

/** @param own the IBAN of the statement's account */
export function entriesOf(
  entry: Element,
  payments: readonly Element[],
  own: string | undefined,
  fail: (fault: string) => never,
): Entry[] {
  const [first = []] = payments;
  const { text, currency } =
    valueAt(entry, ...AMOUNT) ??
    valueAt(first, ...AMOUNT) ??
    fail("An entry has no amount.");
  const minor =
    minorOf(text, currency) ?? fail(`${text} ${currency} is no amount of money.`);
  const sign =
    signOf(entry) ??
    signOf(first) ??
    fail("An entry is neither a credit nor a debit (CdtDbtInd).");
  const pending = (textAt(entry, "Sts", "Sts/Cd", "Sts/Prtry") ?? "BOOK") !== "BOOK";
  const bookedOn = textAt(entry, ...BOOKED_ON)?.slice(0, 10) ?? "";
  const day =
    dayOf(bookedOn) ??
    dayOf(textAt(entry, "ValDt/Dt", "ValDt/DtTm")?.slice(0, 10) ?? "") ??
    null;
  const isBatch = payments.length > 1;
  const reference =
    textAt(entry, ...BANK_REFERENCE) ??
    (isBatch ? null : textAt(first, ...BANK_REFERENCE));
  const booking = { total: sign * minor, reference: referenceOrNull(reference) };
  // Read once, because every payment of a batch inherits them.
  const shared = {
    reference: textAt(entry, ...BANK_REFERENCE),
    reversal: isReversal(entry),
    note: textAt(entry, "AddtlNtryInf") ?? "",
  };

  const one = (payment: Element, amount: number): Entry => {
    if (day === null && amount > 0 && !pending)
      fail("An entry does not say on which day it was booked.");
    const reversal = shared.reversal || isReversal(payment);
    const stated = (isBatch && valueAt(payment, ...AMOUNT)) || { text, currency };
    const payer = partyOf(payment, "Dbtr");
    const identity: Identity = [
      bookedOn || (day ?? ""),
      minorOf(stated.text, stated.currency) ?? Math.abs(amount),
      stated.currency,
      textAt(payment, ...BANK_REFERENCE) ?? shared.reference ?? null,
      payer.name,
      payer.iban,
      remittanceOf(payment).join(" "),
    ];
    return {
      ...otherPartyOf(payment, { isCredit: amount > 0, reversal, own }),
      text: textOf(payment, shared.note),
      day,
      amount,
      currency,
      pending,
      reversal,
      unsplit: false,
      booking,
      identity,
    };
  };

  if (!isBatch) return [one(first, booking.total)];
  const charges = minorIn(entry, currency, ...CHARGES) ?? 0;
  const parts = split(payments, { sign, total: booking.total, currency, charges });
  if (parts) return parts.map(({ payment, amount }) => one(payment, amount));
  const texts = excerpt(payments.flatMap(remittanceOf).join(" "), UNSPLIT_TEXT);
  return [
    { ...one(first, booking.total), name: null, iban: null, text: texts, unsplit: true },
  ];
}

/** A batch's payments with their signs, and the charges deducted from it. Undefined unless they add up to the batch. */
function split(
  payments: readonly Element[],
  batch: { sign: number; total: number; currency: string; charges: number },
): { payment: Element; amount: number }[] | undefined {
  const { sign, total, currency, charges } = batch;
  const withSigns = (of: (payment: Element) => number) =>
    payments.map((payment) => {
      const minor =
        minorIn(payment, currency, ...AMOUNT) ??
        minorIn(payment, currency, ...OTHER_AMOUNT);
      return { payment, amount: of(payment) * (minor ?? Number.NaN) };
    });
  const stated = withSigns((payment) => signOf(payment) ?? sign);
  // In a batch of returns, some banks keep the direction that each payment had at first.
  return [
    stated,
    withSigns(() => sign),
    [...stated, { payment: [], amount: -charges }],
  ].find((parts) => sumOf(parts) === total);
}

const isReversal = (element: Element): boolean =>
  element.some(
    ({ place, text }) =>
      (place === "RvslInd" && (text === "true" || text === "1")) ||
      (place === "BkTxCd/Domn/Fmly/SubFmlyCd" && RETURNS.includes(text)) ||
      place.startsWith("RtrInf/"),
  );

type Party = Pick<Details, "name" | "iban">;

const nameOf = (payment: Element, role: string): string | null =>
  textAt(payment, `RltdPties/${role}/Nm`, `RltdPties/${role}/Pty/Nm`) ?? null;

const partyOf = (payment: Element, role: "Dbtr" | "Cdtr"): Party => ({
  name: nameOf(payment, role),
  iban: textAt(payment, `RltdPties/${role}Acct/Id/IBAN`) ?? null,
});

/** A reversal keeps the roles of the payment that it takes back, though some banks swap them. */
function otherPartyOf(
  payment: Element,
  {
    isCredit,
    reversal,
    own,
  }: { isCredit: boolean; reversal: boolean; own: string | undefined },
): Party {
  const [role, opposite] =
    isCredit === reversal ? (["Cdtr", "Dbtr"] as const) : (["Dbtr", "Cdtr"] as const);
  const { name, iban } = partyOf(payment, role);
  if (reversal && (iban === own || (name ?? iban) === null))
    return partyOf(payment, opposite);
  return { name: name ?? nameOf(payment, `Ultmt${role}`), iban };
}

const remittanceOf = (payment: Element): string[] =>
  payment
    .filter(
      ({ place, text }) =>
        REMITTANCE.includes(place) ||
        (place === "Refs/EndToEndId" && text !== "NOTPROVIDED"),
    )
    .map(({ text }) => text);

/** Without remittance information, the bank's own note is all that tells about a payment. */
function textOf(payment: Element, noteOfEntry: string): string {
  const isSilent = !valueAt(payment, ...REMITTANCE, ...MORE_REMITTANCE);
  const note = isSilent ? (textAt(payment, "AddtlTxInf") ?? noteOfEntry) : "";
  return [...remittanceOf(payment), ...textsAt(payment, ...MORE_REMITTANCE), note]
    .filter(Boolean)
    .join(" ");
}
