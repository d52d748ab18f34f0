/**
 * Tests the basics of the billing service: issuing, numbering and paying invoices, house fees, and payments for
 * bookings.
 */
import { expect, it } from "@jest/globals";
import { newId } from "#backbone/basics";
import { buildWorkSlot } from "#harness/market";
import { allocateNumbers } from "../../../services/billing/documents/invoices/number.ts";
import {
  findSettings,
  updateSettings,
} from "../../../services/billing/documents/invoices/repository.ts";
import { newActor } from "../../support/services/actors.ts";
import { setUpBilling } from "../../support/services/billing.ts";

const billing = await setUpBilling();

it("issuing an invoice posts it to the ledger and publishes invoice.created", async () => {
  const house = await billing.openHouse();
  const invoice = await house.charge(25_000);
  expect(invoice).toMatchObject({ status: "issued", rest: 25_000 });
  expect(await house.balances()).toMatchObject({ receivable: 25_000 });
  expect(
    await billing.published("invoice.created", { buildingId: house.id }),
  ).toMatchObject([{ invoiceId: invoice.id, number: invoice.number }]);
});

it("a transaction reads the settings once, but sees its own change, and a retry sees another's", async () => {
  const { id } = await billing.openHouse();
  const seen = [];
  await billing.broker.backbone.store("billing", {}).inTransaction(async (tx) => {
    const settings = await findSettings(tx, id);
    expect(await findSettings(tx, id)).toBe(settings);
    if (seen.push(settings.paymentDays) === 1)
      await billing.db
        .collection("settings")
        .updateOne({ _id: id }, { $set: { paymentDays: 20 } });
    await updateSettings(tx, id, { $inc: { paymentDays: 1 } });
    expect((await findSettings(tx, id)).paymentDays).toBe(21);
  });
  expect(new Set(seen)).toEqual(new Set([14, 20]));
});

it("an invoice number from a failed transaction is reused for the next invoice", async () => {
  const house = await billing.openHouse();
  const first = await house.charge(100);
  const [prefix, year] = first.number.split("-");
  const series = { buildingId: house.id, kind: "invoice", prefix, year: Number(year) };
  const failing = billing.broker.backbone
    .store("billing", {})
    .inTransaction(async (tx) => {
      throw new Error(`No PDF for ${await allocateNumbers(tx, series, 1)}.`);
    });
  await expect(failing).rejects.toThrow(`No PDF for ${prefix}-${year}-2.`);
  expect((await house.charge(100)).number).toBe(`${prefix}-${year}-2`);
});

it("hides an invoice from the manager of another building", async () => {
  const { id } = await (await billing.openHouse()).charge(25_000);
  const asStranger = billing.as(newActor("manager", newId()));
  await expect(asStranger("billing.getInvoice", { id })).rejects.toMatchObject({
    code: "NOT_FOUND",
  });
});

it("a bank transfer that names an invoice's number pays that invoice", async () => {
  const house = await billing.openHouse();
  const { id, number } = await house.charge(25_000);
  await house.upload([{ amount: "250.00", text: `Invoice ${number}` }]);
  expect(await house.asManager("billing.getInvoice", { id })).toMatchObject({
    status: "paid",
  });
  expect(await house.balances()).toMatchObject({ bank: 25_000 });
});

it("charges a month's fee to the owners that the residency service reports", async () => {
  const { id, asManager, addUnit } = await billing.openHouse();
  addUnit("A1", { name: "Ann Oak" });
  addUnit("A2", { name: "Ben Ash" });
  const plan = await asManager("billing.createPlan", {
    id,
    name: "Fee",
    basis: "unit",
    amount: 31_000,
    interval: "month",
    from: "2026-01-01",
  });
  const run = await asManager("billing.createRun", { id: plan.id, period: "2026-03" });
  await asManager("billing.issueRun", { id: run.id });
  const { items } = await asManager("billing.listDebtors", { id });
  expect(items.map(({ name, open }) => `${name} ${open}`).sort()).toEqual([
    "Ann Oak 31000",
    "Ben Ash 31000",
  ]);
});

it("publishes invoice.overdue when an unpaid invoice reaches its reminder day", async () => {
  const { id, asManager, charge } = await billing.openHouse();
  await asManager("billing.updateBillingSettings", { id, reminderDays: [7] });
  const { id: invoiceId } = await charge(25_000);
  expect(await billing.published("invoice.overdue", { invoiceId })).toEqual([]);
  await billing.clock.advance(40 * 86_400_000);
  expect(await billing.published("invoice.overdue", { invoiceId })).toMatchObject([
    { level: 1, rest: 25_000 },
  ]);
});

it("initiates a payment for a new booking that has a price", async () => {
  const { id: buildingId } = await billing.openHouse();
  const [bookingId, userId] = [newId(), newId()];
  const { from, to } = buildWorkSlot(billing.clock());
  await billing.deliver("booking.created", {
    bookingId,
    resourceId: newId(),
    resourceName: "Sauna",
    buildingId,
    userId,
    from,
    to,
    amount: 1_200,
    currency: "EUR",
    status: "pending_payment",
    holdExpiresAt: from,
    version: 1,
  });
  expect(await billing.published("payment.initiated", { buildingId })).toMatchObject([
    { subject: { type: "booking", id: bookingId }, payerId: userId, amount: 1_200 },
  ]);
});

it.each([
  ["discardInvoice", "CHF"],
  ["issueInvoice", "CURRENCY_FIXED"],
])("after %s, a change of the building's currency gives %s", async (action, expected) => {
  const { id, asManager } = await billing.openHouse();
  const draft = await asManager("billing.createInvoice", {
    buildingId: id,
    buyer: { name: "Olga Berg", address: "1 Lime Street" },
    lines: [{ text: "Lost key", unitPrice: 2_500 }],
  });
  await asManager(`billing.${action}`, { id: draft.id });
  const result = await asManager("billing.updateBillingSettings", {
    id,
    currency: "CHF",
  }).catch((error) => error);
  expect(result.currency ?? result.code).toBe(expected);
});
