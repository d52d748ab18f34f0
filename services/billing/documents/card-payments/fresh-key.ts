import { newId, UnavailableError } from "#backbone/basics";

/**
 * Calls `create` with the idempotency key. If the payment provider has stored a failure for that key, which Stripe
 * repeats for a day, `create` is called once more with a new key. That may create the object twice, so use this only
 * where an unused duplicate is harmless.
 */
export async function retryWithNewKey<T>(
  key: string,
  create: (key: string) => Promise<T>,
): Promise<T> {
  try {
    return await create(key);
  } catch (error) {
    if (!(error instanceof UnavailableError && error.data.isKeySpent)) throw error;
    return create(`${key}/${newId()}`);
  }
}
