/** Tells what operators have paused. That is no fault, but it explains why work waits. */
import { describePause, PAUSES, type PauseDoc } from "#backbone/operations";
import { commandLine } from "../installation/command-line.ts";
import type { Databases } from "../installation/transaction.ts";
import { Advice } from "../terminal/report.ts";

export const findPauses = ({ client, prefix }: Databases): Promise<PauseDoc[]> =>
  client
    .db(`${prefix}_relay`)
    .collection<PauseDoc>(PAUSES)
    .find({ resumedAt: { $exists: false } })
    .toArray();

export const listPausedConsumers = async (databases: Databases): Promise<string[]> =>
  (await findPauses(databases)).flatMap(({ service, kind }) => (kind ? [] : service));

export function checkPauses(pauses: readonly PauseDoc[]): string {
  if (pauses.length === 0) return "nothing is paused";
  throw new Advice(
    pauses.map(describePause).join("; "),
    `when the reason is gone, \`resume\` in \`${commandLine("repl")}\`, or at /console`,
  );
}
