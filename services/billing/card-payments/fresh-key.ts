import { newId, UnavailableError } from "#backbone/basics";

/**
 * A provider repeats a failure for as long as it remembers the idempotency key: Stripe for a day. This asks once more
 * with another key, so use it only where a spare object at the provider does no harm.
 */
export async function withFreshKey<T>(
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
