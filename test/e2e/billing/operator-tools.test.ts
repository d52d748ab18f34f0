/** Tests billing's tools for operators: its metrics and the REPL's `billing` command. */
import { describe, expect, it, jest } from "@jest/globals";
import { CARD, SANDBOX_SECRET } from "#harness/paying";
import type { Body } from "#harness/product";
import { waitFor } from "#harness/waits";
import { buildMetricOptions } from "#shared/metrics/app-metrics";
import { PrometheusMetrics } from "#shared/metrics/prometheus";
import { billing } from "../../../cli/repl/billing.ts";
import { signWebhook } from "../../../cli/sandbox/webhooks.ts";
import { ALL_TIME, BALANCES } from "../../../services/billing/books/ledger/balances.ts";
import { MAX_DECLINES } from "../../../services/billing/documents/card-payments/decisions.ts";
import { createDeps } from "../../../services/billing/documents/card-payments/deps.ts";
import { payments } from "../../../services/billing/documents/card-payments/repository.ts";
import { sampleBilling } from "../../../services/billing/features/ops/sample.ts";
import { eventOf, setUpPayments } from "../../support/fixtures/payments.ts";
import { deferPerTest } from "../../support/fixtures/set-up.ts";

const { till, rest, house, ann, book, paid, refund, atProvider, webhook, refundBecomes } =
  await setUpPayments({ metricsAt: { host: "127.0.0.1", port: 0 } });
const { backbone } = till.broker;
const db = backbone.database("billing");
const defer = deferPerTest();

/** Runs the REPL's `billing` command, and returns its output without the padding of columns. */
async function repl(verb?: string, id?: string, reason?: string): Promise<string> {
  const printed = jest.spyOn(console, "log").mockImplementation(() => {});
  try {
    await billing.action(till.broker, { verb, id, options: { reason } });
    return String(printed.mock.calls[0]?.[0]).replace(/ +/g, " ");
  } finally {
    printed.mockRestore();
  }
}

async function readMetric(
  name: string,
  label = "",
  { registry } = backbone.metrics,
): Promise<number> {
  const line = (await registry?.metrics())
    ?.split("\n")
    .find((one) => one.startsWith(`residents_${name}{`) && one.includes(label));
  return Number(line?.split(" ").at(-1) ?? 0);
}
const readMetricByOutcome = (name: string, ...outcomes: string[]) =>
  Promise.all(outcomes.map((outcome) => readMetric(name, `outcome="${outcome}"`)));

/**
 * Returns a gauge's current value. It uses a new metrics registry, because the running node waits a minute or more
 * between samples.
 */
async function sampleGauge(name: string): Promise<number> {
  const metrics = new PrometheusMetrics(
    "new",
    buildMetricOptions(backbone.registry.contracts),
  );
  sampleBilling(backbone.database("billing"), { ...createDeps({ backbone }), metrics });
  await metrics.sampleNow();
  return readMetric(name, "", metrics);
}

const createUnpaidPayment = async (): Promise<string> =>
  (await till.paymentOf(ann, (await book()).id)).id;
const waitForAuditEntry = (step: string, reason: string) =>
  house.until(
    `/buildings/${house.buildingId}/audit?action=intervention.made`,
    ({ items }) =>
      items.some(({ detail }: Body) => detail.step === step && detail.reason === reason),
    `to show ${step} with its reason`,
  );

describe("billing metrics and the `billing` command", () => {
  it("webhooks are counted by outcome, and the delay of a webhook that arrives twice is measured only once", async () => {
    expect(await repl("webhooks")).toBe("No webhooks have arrived.");
    const createdAt = new Date(Date.now() - 100_000);
    const body = JSON.stringify({ ...JSON.parse(eventOf("pay_1")), createdAt });
    for (const secret of [
      SANDBOX_SECRET,
      SANDBOX_SECRET,
      SANDBOX_SECRET,
      "another secret",
    ])
      await webhook(body, signWebhook(body, secret, new Date()));
    expect(
      await readMetricByOutcome(
        "webhooks_total",
        "received",
        "repeated",
        "forged",
        "old",
      ),
    ).toEqual([1, 2, 1, 0]);
    const lag = await waitFor(
      () => readMetric("webhooks_lag_seconds_sum", 'provider="sandbox"'),
      { message: "the lag" },
    );
    expect(lag).toBeGreaterThanOrEqual(100);
    expect(lag).toBeLessThanOrEqual((Date.now() - createdAt.getTime()) / 1000);
    expect(await readMetric("webhooks_lag_seconds_count")).toBe(1);
    expect(await repl("webhooks")).toMatch(/:\d\d sandbox payment\S+ ignored /);
    expect(await repl()).toContain("webhooks refused: forged today 1");
  });

  it("counts each payment once, by outcome", async () => {
    await paid();
    const twice = await till.payFor(ann, (await book()).id, CARD.twice);
    const [declined, dropped] = [
      await createUnpaidPayment(),
      await createUnpaidPayment(),
    ];
    const payUrl = await till.confirm(ann, declined);
    for (let tries = 0; tries < MAX_DECLINES; tries++)
      await till.pay(payUrl, CARD.declined);
    await repl("cancel", dropped, "Not needed.");
    await house.becomes(`/payments/${twice}`, "succeeded");
    await house.becomes(`/payments/${declined}`, "failed");
    await house.becomes(`/payments/${dropped}`, "cancelled");
    expect((await repl()).split("\n").slice(0, 3)).toEqual([
      "payments cancelled today 1",
      "payments failed today 1",
      "payments succeeded today 2",
    ]);
    expect(
      await readMetricByOutcome(
        "payments_total",
        "succeeded",
        "failed",
        "cancelled",
        "requires_action",
      ),
    ).toEqual([2, 1, 1, 0]);
  });
});

it("a stuck payment is listed until the command `billing look` resolves it", async () => {
  const id = await createUnpaidPayment();
  expect(await repl("stuck")).toBe("No payment is stuck.");
  await payments(db).updateOne({ _id: id }, { $set: { expiresAt: new Date(0) } });
  expect(await repl("stuck")).toContain(`${id} initiated 1200 EUR`);
  expect(await repl()).toContain("payments stuck 1");
  const stuck = await sampleGauge("payments_stuck");
  expect(stuck).toBe(1);
  expect(await repl("look", id, "Overdue.")).toContain("The payment is initiated");
  await house.becomes(`/payments/${id}`, "cancelled");
  await waitForAuditEntry("payment_looked_at", "Overdue.");
});

it.each(["refund", "keep"])(
  "a payment whose booking has expired is listed as stuck until `billing %s` resolves it",
  async (verb) => {
    const { booking, paymentId: id } = await paid();
    await backbone
      .database("booking")
      .collection("bookings")
      .updateOne({ _id: booking.id }, { $set: { status: "expired" } });
    await payments(db).updateOne(
      { _id: id },
      { $set: { unhonoured: { since: new Date(0), reason: "Lost." } } },
    );
    expect(await repl("stuck")).toContain(`${id} succeeded 1200 EUR`);
    expect(await sampleGauge("payments_stuck")).toBe(1);
    await repl(verb, id, `To ${verb}.`);
    await waitForAuditEntry("payment_looked_at", `To ${verb}.`);
    await rest.settled();
    expect(await payments(db).findOne({ _id: id })).toMatchObject({
      refundedAmount: 1_200,
    });
    expect(await sampleGauge("payments_stuck")).toBe(0);
  },
);

it.each([
  ["retry", "refund_sent_again", "is being sent again"],
  ["settle", "refund_paid_otherwise", "was booked as paid"],
])(
  "a failed refund is listed until `billing %s` resolves it",
  async (verb, step, answer) => {
    const paymentId = await till.payFor(ann, (await book()).id, CARD.keepsRefunds);
    await house.becomes(`/payments/${paymentId}`, "succeeded");
    const { id } = (
      await rest.ok(201, refund(paymentId, { amount: 500, reason: "error" }))
    ).body;
    await refundBecomes(paymentId, "failed");
    expect(await repl("refunds")).toContain(
      `${id} 500 EUR The card's account is closed.`,
    );
    expect(await repl()).toContain("refunds failed 1");
    expect(await sampleGauge("refunds_failed")).toBe(1);
    Object.assign(atProvider(paymentId) ?? {}, { keepsRefunds: false });
    expect(await repl(verb, id, "Ann has called.")).toContain(answer);
    await refundBecomes(paymentId, "succeeded");
    await waitForAuditEntry(step, "Ann has called.");
    expect(await repl("refunds")).toBe("No refund has failed.");
    expect(await repl(verb, id, "Again.")).toContain("Error (REFUND_NOT_FAILED)");
  },
);

it("`billing reconcile` lists where the books differ from the payment provider, and a gauge reports the total difference", async () => {
  const [more, lost] = [(await paid()).paymentId, (await paid()).paymentId];
  expect(await repl("reconcile")).toBe(
    `The last ${till.sandbox.book.all.length} payments match the provider's data.`,
  );
  expect(await sampleGauge("payments_unreconciled")).toBe(0);
  Object.assign(atProvider(more) ?? {}, { amount: 1_250 });
  Object.assign(atProvider(lost) ?? {}, { status: "cancelled" });
  expect((await repl("reconcile")).split("\n").slice(2)).toEqual([
    `${lost} status succeeded cancelled`,
    `${more} amount 1200 1250`,
  ]);
  expect(await sampleGauge("payments_unreconciled")).toBe(50 + 1_200);
});

it("reports a ledger imbalance even if the amounts in different currencies cancel out", async () => {
  expect(await repl("balance")).toContain("The books balance.");
  expect(await sampleGauge("ledger_imbalance")).toBe(0);
  const stray = { buildingId: house.buildingId, account: "stray", day: ALL_TIME };
  defer(() => db.collection(BALANCES).deleteMany(stray));
  await db.collection(BALANCES).insertMany([
    { ...stray, currency: "EUR", amount: 7 },
    { ...stray, currency: "USD", amount: -7 },
  ]);
  expect(await sampleGauge("ledger_imbalance")).toBe(14);
  expect(await repl("balance")).toContain("stray -7 USD\n\nThe books do NOT balance.");
  expect(await repl()).toContain('books do NOT balance: [{"currency":"EUR","amount":7}');
});

it("the `billing` command explains a missing id, a missing reason and an unknown subcommand", async () => {
  expect(await repl("look")).toContain("billing look needs an id.");
  for (const verb of ["cancel", "settle", "refund", "keep"])
    expect(await repl(verb, "an-id")).toContain(`billing ${verb} needs --reason`);
  expect(await repl("pay")).toContain("billing has no verb pay; it has stuck, refunds");
});
