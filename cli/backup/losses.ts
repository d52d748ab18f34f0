/** Says what a restore is about to delete although others know of it, as far as the replaced databases can tell. */
import { events as eventLog } from "../../services/analytics/repository.ts";
import type { Databases } from "../installation/transaction.ts";
import { say } from "../terminal/say.ts";

const MOST_NAMED = 200;

export async function printLosses(
  { client, prefix }: Databases,
  services: readonly string[],
  at: Date,
): Promise<void> {
  if (services.includes("billing")) {
    const invoices = await client
      .db(`${prefix}_billing`)
      .collection<{ number: string; issuedAt: Date }>("invoices")
      .find({ issuedAt: { $gte: at } }, { projection: { number: 1 } })
      .toArray();
    const named = invoices.slice(0, MOST_NAMED).map(({ number }) => number);
    if (invoices.length > MOST_NAMED)
      named.push(`and ${invoices.length - MOST_NAMED} more`);
    if (named.length > 0)
      say(`invoices and credit notes issued since the backup: ${named.join(", ")}`);
  }
  const events = await eventLog(client.db(`${prefix}_analytics`))
    .aggregate([
      { $match: { receivedAt: { $gte: at }, producer: { $in: services } } },
      { $sortByCount: "$eventType" },
    ])
    .toArray();
  if (events.length > 0)
    say(
      `events since the backup: ${events.map(({ _id, count }) => `${count} ${_id}`).join(", ")}`,
    );
}
