/** Helpers that skip a test on systems where it can't run, and print the reason. */
import { existsSync } from "node:fs";
import { it } from "@jest/globals";

/**
 * Returns `it`, or a version of `it.skip` that prints why the test is skipped.
 * @param obstacle why the test can't run here, or undefined if it can
 */
export function itUnless(obstacle: string | undefined): typeof it.skip {
  if (obstacle === undefined) return it;
  const skip = (...test: Parameters<typeof it>): void => {
    // Prints the title, because Jest counts skipped tests but does not name them.
    process.stderr.write(`Skipped, because ${obstacle}: ${test[0]}\n`);
    it.skip(...test);
  };
  return Object.assign(skip, it.skip);
}

export const isLinux = existsSync("/proc/self/status");

export const itOnLinux = itUnless(isLinux ? undefined : "it needs the /proc of Linux");
