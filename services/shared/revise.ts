/** Returns the next version of a document, with these changes. It is for pure decisions; `save` also writes the result. */
export const revise = <T extends { version: number; updatedAt: Date }>(
  before: T,
  now: Date,
  changes?: Partial<NoInfer<T>>,
): T => ({ ...before, ...changes, version: before.version + 1, updatedAt: now });
