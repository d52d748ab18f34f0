/** Prints one line for each check. A check returns what it has found in order, or throws a StartError with the remedy. */
import { inTime } from "#backbone/basics";
import { textOf } from "#shared/node/log";
import { StartError } from "./say.ts";

/** A finding that deserves attention, but does not change the exit code. */
export class Advice extends StartError {}

export class Report {
  faults = 0;
  readonly #limitMs: number;

  /** @param limitMs for each check */
  constructor(limitMs: number) {
    this.#limitMs = limitMs;
  }

  /** @returns false if it has found a fault */
  async check(name: string, check: () => string | Promise<string>): Promise<boolean> {
    const print = (mark: string, text: string): void =>
      console.log(`${mark} ${name.padEnd(14)} ${textOf([text])}`);
    const late = (): Error => new Error(`No answer within ${this.#limitMs / 1_000} s`);
    try {
      print("✓", await inTime(this.#limitMs, Promise.resolve(check()), late));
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
