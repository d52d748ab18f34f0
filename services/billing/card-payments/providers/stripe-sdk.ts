/** Stripe's SDK, which is loaded on first use, and its errors. */
import type Stripe from "stripe";
import { lazy, requirePackage } from "#shared/flow/lazy";
import { ProviderRefusedError, providerUnavailable } from "../errors.ts";

export const sdk = lazy(() => requirePackage<typeof Stripe>("stripe"));

/** Maps Stripe's errors to ours. A wrong API key counts as an outage, so work is retried until the key is fixed. */
export async function asked<T>(answer: Promise<T>): Promise<T> {
  try {
    return await answer;
  } catch (error) {
    const { errors } = sdk();
    if (!(error instanceof errors.StripeError)) throw error;
    const { message, code, statusCode } = error;
    // The second code: the account was disconnected.
    if (code === "resource_missing" || code === "account_invalid")
      throw new ProviderRefusedError(message, code === "resource_missing");
    // v1 says so by the type, v2 by the code.
    const isOtherRequest =
      (error.rawType === "idempotency_error" && statusCode === 400) ||
      code === "idempotency_error";
    if (statusCode === 500 || isOtherRequest) throw providerUnavailable("stripe", true);
    if (
      error instanceof errors.StripeInvalidRequestError ||
      error instanceof errors.StripeCardError
    )
      throw new ProviderRefusedError(message);
    throw providerUnavailable("stripe");
  }
}
