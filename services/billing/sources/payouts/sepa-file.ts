/** Renders a payout run as a SEPA credit transfer file (ISO 20022 pain.001.001.09). It does not access the database. */
import anyAscii from "any-ascii";
import { excerpt } from "#backbone/basics";
import { toDecimalString } from "#shared/money";
import { buildXml } from "../../documents/basics/xml.ts";
import { NoBankPayoutsError, NotSepaError } from "./errors.ts";
import { type Payout, type PayoutRunDoc, sumPayouts } from "./run.ts";

const NAMESPACE = "urn:iso:std:iso:20022:tech:xsd:pain.001.001.09";
/** Removes the hyphens from a UUID, because SEPA references have at most 35 characters. */
const toSepaReference = (id: string): string => id.replaceAll("-", "");
/** Matches a character outside the set that every SEPA bank accepts (EPC217-08). */
const NON_SEPA_CHARACTER = /[^a-zA-Z0-9/?:().,'+ -]/gu;
/** The characters that German banks accept in addition to the basic SEPA character set. */
const GERMAN_BANK_CHARACTERS = "äöüÄÖÜß&*$%";

/**
 * Converts a name to characters that the building's bank accepts, and cuts it to 70 characters. For example, "Şule’s"
 * becomes "Sule's".
 */
function toSepaName(name: string, isGermanBank: boolean): string {
  const transliterated = name
    .normalize()
    .replace(NON_SEPA_CHARACTER, (character) =>
      isGermanBank && GERMAN_BANK_CHARACTERS.includes(character)
        ? character
        : anyAscii(character).replace("&", "+").replace(NON_SEPA_CHARACTER, " "),
    );
  return (
    excerpt(transliterated.replace(/ +/g, " ").trim(), 70, "").trim() || "NOTPROVIDED"
  );
}

/**
 * Renders a payout run as a SEPA credit transfer file. Keep the order of the elements, which the standard prescribes.
 * Every download of a run has the same `MsgId`, so that the bank recognises a file that is uploaded twice.
 * @param today the execution date. It is the day of the download, because banks may reject a date in the past.
 * @throws NoBankPayoutsError, NotSepaError
 */
export function renderSepaTransferFile(payoutRun: PayoutRunDoc, today: string): string {
  const { _id, house, currency, createdAt } = payoutRun;
  if (payoutRun.payouts.length === 0) throw new NoBankPayoutsError();
  const payouts = payoutRun.payouts.filter(({ isByHand }) => !isByHand);
  if (currency !== "EUR" || payouts.length === 0) throw new NotSepaError(currency);
  const formatName = (name: string): string =>
    toSepaName(name, house.iban?.startsWith("DE") === true);
  const totals = {
    NbOfTxs: String(payouts.length),
    CtrlSum: toDecimalString({ amount: sumPayouts(payouts), currency }),
  };
  const toTransferElement = (payout: Payout) => ({
    PmtId: { EndToEndId: toSepaReference(payout.jobIds[0] ?? _id) },
    Amt: {
      InstdAmt: {
        "@Ccy": currency,
        "#": toDecimalString({ amount: payout.amount, currency }),
      },
    },
    Cdtr: { Nm: formatName(payout.holder) },
    CdtrAcct: { Id: { IBAN: payout.iban } },
    RmtInf: { Ustrd: `Payout for ${payout.jobIds.length} job(s)` },
  });
  const content = {
    "@xmlns": NAMESPACE,
    CstmrCdtTrfInitn: {
      GrpHdr: {
        MsgId: toSepaReference(_id),
        CreDtTm: createdAt.toISOString().slice(0, 19),
        ...totals,
        InitgPty: { Nm: formatName(house.name) },
      },
      PmtInf: {
        PmtInfId: toSepaReference(_id),
        PmtMtd: "TRF",
        ...totals,
        PmtTpInf: { SvcLvl: { Cd: "SEPA" } },
        ReqdExctnDt: { Dt: today },
        Dbtr: { Nm: formatName(house.name) },
        DbtrAcct: { Id: { IBAN: house.iban } },
        DbtrAgt: { FinInstnId: { Othr: { Id: "NOTPROVIDED" } } },
        ChrgBr: "SLEV",
        CdtTrfTxInf: payouts.map(toTransferElement),
      },
    },
  };
  return buildXml({ Document: content });
}
