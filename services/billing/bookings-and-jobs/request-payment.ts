/** Requests payment for a quote that was accepted again, once the earlier payment has ended. */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { Charge } from "../card-payments/model.ts";
import { startPayment } from "../card-payments/start.ts";
import { PaymentEndingError } from "../payouts/errors.ts";

const KIND = "ask-again";

export interface Ask extends Omit<Charge, "expiresAt"> {
  expiresAt: Date;
}

/** @returns false if an earlier payment still holds the quote */
export async function ask(tx: Tx<"billing">, charge: Ask): Promise<boolean> {
  const payment = await startPayment(tx, charge);
  return payment.expiresAt?.getTime() === charge.expiresAt.getTime();
}

export const askLater = (charge: Ask) => ({
  kind: KIND,
  key: charge.subject.id,
  data: charge,
});

export const askAgain: JobKind<"billing", Ask> = {
  kind: KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    async (tx) => {
      // The deadline has passed, and the provider's time slot was released.
      if (data.expiresAt <= tx.now) return;
      if (!(await ask(tx, data))) throw new PaymentEndingError();
    },
  ...untilDone,
};
