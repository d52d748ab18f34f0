import { VersionMismatchError } from "./errors.ts";

/**
 * Checks that the caller has seen the current version of a document, for optimistic concurrency. Nothing is checked if
 * `expected` is undefined.
 * @throws VersionMismatchError if the document has another version
 */
export function checkVersion(
  { version }: { version: number },
  expected: number | undefined,
): void {
  if (expected !== undefined && expected !== version)
    throw new VersionMismatchError(expected, version);
}
