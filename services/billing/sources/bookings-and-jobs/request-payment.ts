/**
 * Requests the payment for an accepted quote. If the quote was accepted before and that payment is still being
 * cancelled, a background job retries the request.
 */
import { type JobKind, type Settle, type Tx, untilDone } from "#backbone";
import type { Charge } from "../../documents/card-payments/model.ts";
import { startPayment } from "../../documents/card-payments/start.ts";
import { PaymentEndingError } from "../payouts/errors.ts";

const JOB_KIND = "ask-again";

export interface QuoteCharge extends Omit<Charge, "expiresAt"> {
  expiresAt: Date;
}

/**
 * Requests a payment for the quote.
 * @returns false if an earlier payment for the same quote is still active, so that no new payment was created
 */
export async function tryRequestPayment(
  tx: Tx<"billing">,
  charge: QuoteCharge,
): Promise<boolean> {
  const payment = await startPayment(tx, charge);
  return payment.expiresAt?.getTime() === charge.expiresAt.getTime();
}

export const buildRetryRequestJob = (charge: QuoteCharge) => ({
  kind: JOB_KIND,
  key: charge.subject.id,
  data: charge,
});

export const retryRequestJob: JobKind<"billing", QuoteCharge> = {
  kind: JOB_KIND,
  run:
    async ({ data }): Promise<Settle<"billing">> =>
    async (tx) => {
      // After the payment deadline, the service provider's time is not reserved any more, so no payment is requested.
      if (data.expiresAt <= tx.now) return;
      if (!(await tryRequestPayment(tx, data))) throw new PaymentEndingError();
    },
  ...untilDone,
};
