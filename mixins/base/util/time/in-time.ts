/**
 * Waits for `work`, but for at most `ms` milliseconds. After a time-out, the work itself continues, and its result is
 * ignored.
 * @throws the error that `createError` returns, if the time runs out
 */
export async function withTimeout<T>(
  ms: number,
  work: Promise<T>,
  createError: () => Error,
): Promise<T> {
  const { promise, reject } = Promise.withResolvers<never>();
  const timer = setTimeout(() => reject(createError()), ms);
  try {
    return await Promise.race([work, promise]);
  } finally {
    clearTimeout(timer);
  }
}
