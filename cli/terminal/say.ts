/**
 * The console output of the commands. Each step prints one line, and a failure prints its reason and how to fix it
 * instead of a stack trace.
 */
import { getField } from "#backbone/basics";
import { formatRepeatCount, messageOfError, Repeats } from "#backbone/support";

const repeats = new Repeats();

/**
 * An error that ends a command. Its message gives the reason and how to fix it, and is shown to the user without a
 * stack trace.
 */
export class StartError extends Error {
  readonly reason: string;

  constructor(reason: string, remedy: string) {
    super(`${reason}; remedy: ${remedy}.`);
    this.name = "StartError";
    this.reason = reason;
  }
}

export const say = (line: string): void => console.log(`• ${line}`);
export const warn = (line: string): void => console.log(`! ${line}`);
/** Prints a warning, but at most once a minute if the same warning repeats. */
export const warnOnce = (line: string): void =>
  repeats.say(line, (repeatCount) => warn(`${line}${formatRepeatCount(repeatCount)}`));
export const fail = (line: string): void => console.error(`✗ ${line}`);

/** Formats the time since `startedAt`, a value of `performance.now()`, such as `1.5 s`. */
export const formatElapsed = (startedAt: number): string =>
  `${((performance.now() - startedAt) / 1000).toFixed(1)} s`;

export function describeFailure(error: unknown): string {
  const path = getField(error, "path");
  if (getField(error, "code") === "EACCES" && path)
    return `This user has no access to ${path}; remedy: run this as the service's own user, and give that user any files that root has made or copied (chown -R).`;
  return messageOfError(error);
}

/** Runs a command's main function. If it fails, prints the error as one line and exits with code 1. */
export function run(main: () => Promise<void>): void {
  main().catch((error: unknown) => {
    fail(describeFailure(error));
    process.exit(1);
  });
}
