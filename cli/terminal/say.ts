/** Output of commands: one line per step, and for a failure one sentence with its remedy instead of a stack trace. */
import { partOf } from "#backbone/basics";
import { Repeats, timesMore } from "#backbone/support";

const repeats = new Repeats();

/** Ends the command. Its message is shown unchanged. */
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
/** Prints repeated warnings once, then once a minute. */
export const warnOnce = (line: string): void =>
  repeats.say(line, (more) => warn(`${line}${timesMore(more)}`));
export const fail = (line: string): void => console.error(`✗ ${line}`);

export const seconds = (since: number): string =>
  `${((performance.now() - since) / 1000).toFixed(1)} s`;

export function describeFailure(error: unknown): string {
  const path = partOf(error, "path");
  if (partOf(error, "code") === "EACCES" && path)
    return `This user has no access to ${path}; remedy: run this as the service's own user, and give that user any files that root has made or copied (chown -R).`;
  return error instanceof Error ? error.message : String(error);
}

/** Runs `main`. Any error becomes one line and exit code 1. */
export function run(main: () => Promise<void>): void {
  main().catch((error: unknown) => {
    fail(describeFailure(error));
    process.exit(1);
  });
}
