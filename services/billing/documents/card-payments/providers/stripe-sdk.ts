/** Loads Stripe's SDK on first use, and converts its errors to billing's errors. */
import type Stripe from "stripe";
import { getField } from "#backbone/basics";
import { lazy, requirePackage } from "#shared/flow/lazy";
import {
  createKeyForbiddenError,
  createProviderUnavailableError,
  ProviderRefusedError,
} from "../errors.ts";

export const sdk = lazy(() => requirePackage<typeof Stripe>("stripe"));

/** Returns Stripe's own sentence, for users. The SDK's `message` begins with the request's id. */
export const getStripeMessage = ({ raw }: Stripe.errors.StripeError): string =>
  String(getField(raw, "message") ?? "");

/**
 * Awaits a Stripe request, and converts Stripe's errors to billing's errors. A wrong API key is reported as a temporary
 * outage, so background jobs keep retrying until the key is fixed.
 */
export async function mapStripeErrors<T>(request: Promise<T>): Promise<T> {
  try {
    return await request;
  } catch (error) {
    const { errors } = sdk();
    if (!(error instanceof errors.StripeError)) throw error;
    const { code, statusCode } = error;
    const message = getStripeMessage(error);
    // `account_invalid` means that the connected account was disconnected from the platform.
    if (code === "resource_missing" || code === "account_invalid")
      throw new ProviderRefusedError(message, code === "resource_missing");
    if (statusCode === 403) throw createKeyForbiddenError("stripe");
    // Detects an idempotency key that was already used for a different request. Stripe's v1 API reports this in the
    // error's type, and v2 in its code.
    const isKeyConflict =
      (error.rawType === "idempotency_error" && statusCode === 400) ||
      code === "idempotency_error";
    if (statusCode === 500 || isKeyConflict)
      throw createProviderUnavailableError("stripe", true, describeCause(error));
    const rejections = [errors.StripeInvalidRequestError, errors.StripeCardError];
    if (rejections.some((type) => error instanceof type))
      throw new ProviderRefusedError(message);
    throw createProviderUnavailableError("stripe", false, describeCause(error));
  }
}

/**
 * Describes a failure for the log, such as `StripeAuthenticationError, 401, api_key_expired`. For a failed connection,
 * `detail` has Node's error. Stripe's message is left out, because it quotes a part of the API key.
 */
const describeCause = ({
  type,
  statusCode,
  code,
  detail,
}: Stripe.errors.StripeError): string =>
  [type, statusCode, code, getField(detail, "code")].filter(Boolean).join(", ");
