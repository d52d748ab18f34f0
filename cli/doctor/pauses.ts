/**
 * Reports the consumers and jobs that operators have paused. A pause is only a warning, but it explains why work is
 * waiting.
 */
import { describePause, type PauseDoc } from "#backbone/operations";
import { commandLine } from "../installation/command-line.ts";
import { findPauses } from "../installation/find-pauses.ts";
import type { Databases } from "../installation/transaction.ts";
import { Advice } from "../terminal/report.ts";

export const listPausedConsumers = async (databases: Databases): Promise<string[]> =>
  (await findPauses(databases)).flatMap(({ service, kind }) => (kind ? [] : service));

export function checkPauses(pauses: readonly PauseDoc[]): string {
  if (pauses.length === 0) return "nothing is paused";
  throw new Advice(
    pauses.map(describePause).join("; "),
    `when the reason is gone, \`resume\` in \`${commandLine("repl")}\`, or at /console`,
  );
}
