/**
 * Returns a copy of a document with the changes applied, the version incremented and `updatedAt` set. It writes
 * nothing, so pure functions can use it. Use `save` to also write the result.
 */
export const revise = <T extends { version: number; updatedAt: Date }>(
  before: T,
  now: Date,
  changes?: Partial<NoInfer<T>>,
): T => ({ ...before, ...changes, version: before.version + 1, updatedAt: now });
