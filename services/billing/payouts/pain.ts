/** Renders a payout run as a SEPA credit transfer file (ISO 20022 pain.001.001.09). Pure. */
import anyAscii from "any-ascii";
import { excerpt } from "#backbone/basics";
import { decimal } from "#shared/money";
import { buildXml } from "../basics/xml.ts";
import { NoBankPayoutsError, NotSepaError } from "./errors.ts";
import type { Payout, RunDoc } from "./run.ts";

const NAMESPACE = "urn:iso:std:iso:20022:tech:xsd:pain.001.001.09";
/** References have at most 35 characters, so a UUID fits without its hyphens. */
const reference = (id: string): string => id.replaceAll("-", "");
/** Matches a character outside the set that every SEPA bank accepts (EPC217-08). */
const NOT_SEPA = /[^a-zA-Z0-9/?:().,'+ -]/gu;
/** German banks accept these characters too. */
const GERMAN = "äöüÄÖÜß&*$%";

/** Spells a name so that the building's bank accepts it: "Şule’s" becomes "Sule's", and a name ends after 70 characters. */
function spellName(name: string, isGermanBank: boolean): string {
  const spelled = name
    .normalize()
    .replace(NOT_SEPA, (character) =>
      isGermanBank && GERMAN.includes(character)
        ? character
        : anyAscii(character).replace("&", "+").replace(NOT_SEPA, " "),
    );
  return excerpt(spelled.replace(/ +/g, " ").trim(), 70, "").trim() || "NOTPROVIDED";
}

/**
 * The standard prescribes the element order. Every download has the same `MsgId`, by which a bank recognises a file
 * that it has already got.
 * @param today the execution date, because banks may reject one in the past
 * @throws NoBankPayoutsError, NotSepaError
 */
export function painOf(run: RunDoc, today: string): string {
  const { _id, house, currency, amount, payouts, createdAt } = run;
  if (payouts.length === 0) throw new NoBankPayoutsError();
  if (currency !== "EUR") throw new NotSepaError(currency);
  const nameOf = (name: string): string =>
    spellName(name, house.iban?.startsWith("DE") === true);
  const totals = {
    NbOfTxs: String(payouts.length),
    CtrlSum: decimal({ amount, currency }),
  };
  const transfer = (payout: Payout) => ({
    PmtId: { EndToEndId: reference(payout.jobIds[0] ?? _id) },
    Amt: {
      InstdAmt: { "@Ccy": currency, "#": decimal({ amount: payout.amount, currency }) },
    },
    Cdtr: { Nm: nameOf(payout.holder) },
    CdtrAcct: { Id: { IBAN: payout.iban } },
    RmtInf: { Ustrd: `Payout for ${payout.jobIds.length} job(s)` },
  });
  const content = {
    "@xmlns": NAMESPACE,
    CstmrCdtTrfInitn: {
      GrpHdr: {
        MsgId: reference(_id),
        CreDtTm: createdAt.toISOString().slice(0, 19),
        ...totals,
        InitgPty: { Nm: nameOf(house.name) },
      },
      PmtInf: {
        PmtInfId: reference(_id),
        PmtMtd: "TRF",
        ...totals,
        PmtTpInf: { SvcLvl: { Cd: "SEPA" } },
        ReqdExctnDt: { Dt: today },
        Dbtr: { Nm: nameOf(house.name) },
        DbtrAcct: { Id: { IBAN: house.iban } },
        DbtrAgt: { FinInstnId: { Othr: { Id: "NOTPROVIDED" } } },
        ChrgBr: "SLEV",
        CdtTrfTxInf: payouts.map(transfer),
      },
    },
  };
  return buildXml({ Document: content });
}
