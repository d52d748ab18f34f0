/**
 * Checks that the same money is booked once. Payments are recorded by hand, and the bank shows them on any other day,
 * with any of their details, or not at all. After the manager has answered every question truly, the ledger's bank
 * account must equal the bank's, apart from the records that the bank has not shown.
 */
import { expect } from "@jest/globals";
import * as fc from "fast-check";
import { composeIBAN } from "ibantools";
import { newId } from "#backbone/basics";
import { addDays, toLocalDay } from "../../../services/billing/documents/basics/days.ts";
import { newActor } from "./actors.ts";

const NAMES = ["Ann Oak", "Bob Baker", "Cleo Clark", "Dirk Dale", "Eva Elm"];

export const bankStory = fc.array(
  fc.record({
    kind: fc.constantFrom("receipt", "repayment", "paid bill", "open bill"),
    // Few amounts, so that different payments often have the same.
    amount: fc.constantFrom(20_000, 31_000),
    days: fc.integer({ min: -50, max: 50 }),
    sign: fc.constantFrom("reference", "iban", "name", "amount", "not shown"),
    isLess: fc.boolean(),
  }),
  { minLength: 3, maxLength: NAMES.length },
);

export async function playReconciliation(billing, payments): Promise<void> {
  const {
    id: buildingId,
    asManager,
    charge,
    upload,
    balances,
  } = await billing.openHouse();
  const call = (action, id, params = {}) =>
    asManager(`billing.${action}`, { id, ...params });
  const today = toLocalDay(billing.clock(), "Europe/Berlin");

  async function recordForPayer({ kind, amount, name, iban }) {
    const invoice = await charge(amount, name);
    const { accountId, reference } = invoice;
    await call("updatePayerAccount", accountId, { ibans: [iban] });
    const fields = { way: "transfer", day: today, amount };
    if (kind === "receipt")
      return { reference, id: (await call("createReceipt", invoice.id, fields)).id };
    const cash = { way: "cash", day: today, amount: 2 * amount };
    await call("createAccountReceipt", accountId, cash);
    return { id: (await call("createRepayment", accountId, fields)).id };
  }
  async function recordBill({ kind, amount, name, iban }) {
    const [id, firm, time] = [
      newId(),
      newActor("provider"),
      billing.clock().toISOString(),
    ];
    await billing.as(firm)("billing.putPayoutAccount", { holder: name, iban });
    await billing.deliver("job.status_changed", {
      ...{ jobId: id, quoteId: newId(), buildingId, title: "Repair", version: 5 },
      ...{ providerId: newId(), providerUserId: firm.userId, actorId: newId() },
      ...{ from: "delivered", to: "completed", startsAt: time, endsAt: time },
      ...{ amount, currency: "EUR", commission: 0, onAccount: true, refundAmount: null },
      ...{ customerId: null, ticketId: null, reason: null, paymentId: null },
    });
    if (kind === "paid bill") await call("settleJobBill", id);
    return { id, reference: `JOB${id.slice(-8).toUpperCase()}` };
  }

  const records = [];
  for (const [index, payment] of payments.entries()) {
    const { kind, amount, sign, days, isLess } = payment;
    const bban = `12030000${String(index).padStart(10, "0")}`;
    const party = { name: NAMES[index], iban: composeIBAN({ countryCode: "DE", bban }) };
    const record = kind.endsWith("bill") ? recordBill : recordForPayer;
    const { id, reference = "" } = await record({ ...payment, ...party });
    const direction = kind === "receipt" ? 1 : -1;
    // An entry that has neither the amount nor any detail of its record can't be recognised.
    const hasDetail =
      sign === "iban" || sign === "name" || (sign === "reference" && reference);
    const paid = direction * (isLess && hasDetail ? 0.98 * amount : amount);
    const row = [
      addDays(today, kind === "open bill" ? Math.abs(days) : days),
      (paid / 100).toFixed(2),
      sign === "name" ? party.name : "",
      sign === "iban" ? party.iban : "",
      `${sign === "reference" ? reference : ""} no ${index}`,
    ];
    records.push({
      id,
      kind,
      amount: direction * amount,
      paid,
      row,
      isShown: sign !== "not shown",
    });
  }
  const shown = records.filter(({ isShown }) => isShown);
  const rows = [[today, "-5.00", "The bank", "", "Fee"], ...shown.map(({ row }) => row)];
  await upload(["Date,Amount,Name,IBAN,Reference", ...rows].join("\n"));

  const filter = { status: "open", direction: "both" };
  for (const { id, text } of (await call("listTransfers", buildingId, filter)).items) {
    const record = records[Number(text.split("no ")[1])];
    const difference = record.paid - record.amount;
    if (record.kind === "open bill")
      await call("settleJobBill", record.id, { transferIds: [id], isPaidInFull: true });
    else await call("confirmTransfer", id, { recordedIds: [record.id], difference });
  }

  const sum = (list, field) => list.reduce((total, item) => total + item[field], 0);
  const outstanding = records.filter(
    ({ isShown, kind }) => !isShown && kind !== "open bill",
  );
  const bills = records.filter(({ kind }) => kind.endsWith("bill"));
  const { bank = 0, outgoing = 0, unallocated = 0 } = await balances();
  expect({ bank, outgoing, unallocated }).toEqual({
    bank: sum(shown, "paid") - 500 + sum(outstanding, "amount"),
    outgoing: 500 - sum(bills, "paid"),
    unallocated: 0,
  });
  const check = await call("checkPeriod", buildingId, { until: addDays(today, 50) });
  expect(check.bank.outstanding.map(({ id }) => id).sort()).toEqual(
    outstanding.map(({ id }) => id).sort(),
  );
}
