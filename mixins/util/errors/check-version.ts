import { VersionMismatchError } from "./errors.ts";

/** Checks that the caller has seen the stored version. @throws VersionMismatchError */
export function checkVersion(
  { version }: { version: number },
  expected: number | undefined,
): void {
  if (expected !== undefined && expected !== version)
    throw new VersionMismatchError(expected, version);
}
