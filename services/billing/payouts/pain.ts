/** Renders a payout run as a SEPA credit transfer file (ISO 20022 pain.001.001.09). Pure. */
import { excerpt } from "#backbone/basics";
import { decimal } from "#shared/money";
import { xmlOf } from "../basics/xml.ts";
import { NoBankPayoutsError, NotSepaError } from "./errors.ts";
import type { Payout, RunDoc } from "./run.ts";

const NAMESPACE = "urn:iso:std:iso:20022:tech:xsd:pain.001.001.09";
/** References have at most 35 characters, so a UUID fits without its hyphens. */
const reference = (id: string): string => id.replaceAll("-", "");
/** Banks cut longer names, or refuse the file. */
const nameOf = (text: string): string => excerpt(text, 70, "").trim();

/** The standard prescribes the element order. @throws NoBankPayoutsError, NotSepaError */
export function painOf(run: RunDoc): string {
  const { _id, house, currency, amount, payouts, createdAt } = run;
  if (payouts.length === 0) throw new NoBankPayoutsError();
  if (currency !== "EUR") throw new NotSepaError(currency);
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
        ReqdExctnDt: { Dt: createdAt.toISOString().slice(0, 10) },
        Dbtr: { Nm: nameOf(house.name) },
        DbtrAcct: { Id: { IBAN: house.iban } },
        DbtrAgt: { FinInstnId: { Othr: { Id: "NOTPROVIDED" } } },
        ChrgBr: "SLEV",
        CdtTrfTxInf: payouts.map(transfer),
      },
    },
  };
  return xmlOf({ Document: content });
}
