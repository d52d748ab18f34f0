/**
 * Runs checks and prints one line for each. A check that passes returns a description of what it found, and a check
 * that fails throws a StartError that says how to fix the fault.
 */
import { withTimeout } from "#backbone/basics";
import { formatLogMessage } from "#shared/node/log";
import { StartError } from "./say.ts";

/** Thrown by a check to print a warning. Unlike other errors, it does not count as a fault, so the exit code stays 0. */
export class Advice extends StartError {}

export class Report {
  faults = 0;
  readonly #timeoutMs: number;

  /** Creates a report in which each check fails if it takes longer than `timeoutMs`. */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs;
  }

  /** Runs one check and prints its result. Returns false if the check has found a fault. */
  async check(name: string, check: () => string | Promise<string>): Promise<boolean> {
    const print = (mark: string, text: string): void =>
      console.log(`${mark} ${name.padEnd(14)} ${formatLogMessage([text])}`);
    const createTimeoutError = (): Error =>
      new Error(`No answer within ${this.#timeoutMs / 1_000} s`);
    try {
      print(
        "✓",
        await withTimeout(this.#timeoutMs, Promise.resolve(check()), createTimeoutError),
      );
      return true;
    } catch (error) {
      const isAdvice = error instanceof Advice;
      if (!isAdvice) this.faults++;
      const finding =
        error instanceof StartError
          ? error
          : new StartError(String(error), "mend the findings above, or see the logs");
      print(isAdvice ? "!" : "✗", finding.message);
      return isAdvice;
    }
  }
}
