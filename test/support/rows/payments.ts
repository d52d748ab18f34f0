/** Rows of the authorization matrix: payments and refunds. */

import { newId } from "#backbone/basics";
import type { MatrixFixture } from "#harness/matrix";
import type { startProductWithPayments } from "#harness/paying";
import { waitFor } from "#harness/waits";
import { booked } from "./booking.ts";
import {
  ADMIN,
  building,
  failingWith,
  idOf,
  MANAGER,
  PAYER_OR_MANAGER,
  PUBLIC,
  type Row,
  SELF,
} from "./row.ts";

export type Till = Awaited<ReturnType<typeof startProductWithPayments>>;

export function paymentRows(till: Till): Record<string, Row> {
  /** These payments are for bookings of residentA. They are made once, because no caller uses them up. */
  const payments = new Map<boolean, Promise<{ id: string }>>();
  const payment =
    (isPaid = false) =>
    (house: MatrixFixture): Promise<{ id: string }> => {
      const made = payments.get(isPaid) ?? asksToPay(house, isPaid);
      payments.set(isPaid, made);
      return made;
    };
  async function asksToPay(
    house: MatrixFixture,
    isPaid: boolean,
  ): Promise<{ id: string }> {
    const booking = await booked({ price: 500 })(house);
    const { id } = await till.paymentOf(house.residentA, booking.id);
    if (!isPaid) return { id };
    await till.pay(await till.confirm(house.residentA, id));
    const isKnown = async () =>
      (await house.as("residentA").get(`/payments/${id}`)).body.status === "succeeded";
    await waitFor(isKnown, { message: "the payment to be known" });
    return { id };
  }

  return {
    "billing.listPayments": {
      gets: { ok: ["managerA", "admin"], others: 404 },
      asks: ({ buildingId }) => ({ buildingId }),
    },
    "billing.getPayment": { gets: PAYER_OR_MANAGER, asks: idOf(payment()) },
    "billing.confirmPayment": {
      gets: { ok: ["residentA"], 403: ["managerA", "admin"], others: 404 },
      asks: idOf(payment()),
    },
    "billing.createRefund": {
      gets: MANAGER,
      asks: idOf(payment(true), () => ({ amount: 1, reason: "goodwill" })),
    },
    "billing.previewRefund": { gets: MANAGER, asks: idOf(payment(true)) },
    "billing.listRefunds": { gets: PAYER_OR_MANAGER, asks: idOf(payment(true)) },
    "billing.listFailedRefunds": {
      gets: { ok: ["managerA", "admin"], others: 404 },
      asks: ({ buildingId }) => ({ buildingId }),
    },
    "billing.receiveStripeWebhook": { gets: PUBLIC },
    "billing.receiveSandboxWebhook": { gets: PUBLIC },
    "billing.onboardBuilding": { gets: MANAGER, asks: building },
    "billing.getBuildingAccount": {
      gets: MANAGER,
      asks: async (house) => {
        await house
          .as("admin")
          .post(`/buildings/${house.buildingId}/connected-account/onboarding`);
        return building(house);
      },
    },
    "billing.getConnectedAccount": { gets: failingWith(404, SELF) },
    "billing.onboardProvider": { gets: failingWith(403, SELF) },
    "billing.listProviderPayouts": { gets: MANAGER, asks: building },
    "billing.listProviderTransfers": { gets: MANAGER, asks: building },
    "billing.billingState": { gets: ADMIN },
    "billing.trialBalance": { gets: ADMIN },
    "billing.rebuildBalances": { gets: ADMIN },
    "billing.reconcile": { gets: ADMIN },
    "billing.listStuckPayments": { gets: ADMIN },
    "billing.lookAtPayment": { gets: ADMIN, asks: idOf(payment()) },
    "billing.cancelPayment": {
      gets: ADMIN,
      asks: idOf(payment(), () => ({ reason: "A test." })),
    },
    "billing.resolvePayment": {
      gets: failingWith(404, ADMIN),
      asks: () => ({ id: newId(), outcome: "refunded", reason: "A test." }),
    },
    "billing.listAllRefunds": { gets: ADMIN },
    "billing.retryRefund": {
      gets: failingWith(404, ADMIN),
      asks: () => ({ id: newId() }),
    },
    "billing.settleRefund": {
      gets: failingWith(404, ADMIN),
      asks: () => ({ id: newId(), reason: "A test." }),
    },
    "billing.listWebhooks": { gets: ADMIN },
  };
}
