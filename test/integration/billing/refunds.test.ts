/** Tests concurrent refunds of one payment, on two billing nodes with real servers. */
import { describe, expect, it, jest } from "@jest/globals";
import type { ServiceBroker } from "moleculer";
import { newId } from "#backbone/basics";
import { createWorld } from "#harness/cluster";
import { buildSandboxSettings, SANDBOX_SECRET } from "#harness/paying";
import { waitFor } from "#harness/waits";
import type { Actor } from "#shared/actor";
import { startSandbox } from "../../../cli/sandbox/server.ts";
import billing from "../../../services/billing/billing.service.ts";
import {
  newPayment,
  type PaymentDoc,
} from "../../../services/billing/documents/card-payments/model.ts";
import {
  payments,
  refunds,
} from "../../../services/billing/documents/card-payments/repository.ts";
import { contracts } from "../../../services/contracts.ts";
import { setUp } from "../../support/fixtures/set-up.ts";

const roles: Actor["roles"] = [{ role: "admin", buildingId: null }];
const meta = { actor: { userId: newId(), sessionId: "s", roles, memberships: [] } };

const { world, sandbox, brokers, payment } = await setUp(async (defer) => {
  const [world, sandbox] = [
    await createWorld(),
    await startSandbox({ secret: SANDBOX_SECRET }),
  ];
  defer(() => world.dispose());
  defer(() => sandbox.close());
  const env = { ...buildSandboxSettings(sandbox), REQUEST_TIMEOUT_MS: 120_000 };
  const start = () => world.startBroker({ contracts, services: [billing], env });
  const brokers: readonly [ServiceBroker, ServiceBroker] = [await start(), await start()];
  const providerPayment = sandbox.book.create(
    { amount: 1_200, currency: "EUR", reference: newId() },
    "payment",
  );
  sandbox.book.succeed(providerPayment);
  const subject = { type: "booking" as const, id: newId() };
  const charge = {
    subject,
    payerId: newId(),
    buildingId: newId(),
    amount: 1_200,
    currency: "EUR",
    expiresAt: null,
  };
  const pendingPayment = newPayment(newId(), charge, null, new Date());
  const payment: PaymentDoc = {
    ...pendingPayment,
    status: "succeeded",
    provider: { name: "sandbox", ref: providerPayment.id },
    paidAt: new Date(),
  };
  await payments(world.client.db(`${world.env.DB_PREFIX}_billing`)).insertOne(payment);
  return { world, sandbox, brokers, payment };
});

describe("concurrent refunds", () => {
  it("twenty concurrent refunds on two nodes never pay back more than was paid", async () => {
    const warn = jest.spyOn(process, "emitWarning");
    const requestRefund = (index: number): Promise<string> =>
      (brokers[index % 2] as ServiceBroker)
        .call(
          "billing.createRefund",
          { id: payment._id, amount: 100, reason: "goodwill" },
          { meta },
        )
        .then(
          () => "taken",
          (error: { code: string }) => error.code,
        );
    const answers = await Promise.all(
      Array.from({ length: 20 }, (_, index) => requestRefund(index)),
    );
    expect(answers.sort()).toEqual([
      ...Array(8).fill("REFUND_TOO_HIGH"),
      ...Array(12).fill("taken"),
    ]);
    const db = world.client.db(`${world.env.DB_PREFIX}_billing`);
    const countSentRefunds = () =>
      refunds(db).countDocuments({ paymentId: payment._id, status: "succeeded" });
    await waitFor(async () => (await countSentRefunds()) === 12, {
      message: "all twelve to be sent",
    });
    expect(sandbox.book.all[0]?.refunds).toHaveLength(12);
    expect(await payments(db).findOne({ _id: payment._id })).toMatchObject({
      refundedAmount: 1_200,
    });
    // Billing's own code must not cause this warning, because an operator could do nothing about it.
    expect(warn).not.toHaveBeenCalledWith(expect.anything(), {
      code: "BACKBONE_FUNCTION_REPEATED",
    });
  });
});
