/**
 * Prints what a restore is about to delete: the invoices issued since the backup, and the number of events of each type
 * since then. Operators need this list, because residents and external systems already know about these changes. The
 * list is read from the databases that will be replaced.
 */
import { events as eventLog } from "../../services/analytics/repository.ts";
import type { Databases } from "../installation/transaction.ts";
import { say } from "../terminal/say.ts";

const MAX_LISTED_INVOICES = 200;

export async function printLosses(
  { client, prefix }: Databases,
  services: readonly string[],
  backupTime: Date,
): Promise<void> {
  if (services.includes("billing")) {
    const invoices = await client
      .db(`${prefix}_billing`)
      .collection<{ number: string; issuedAt: Date }>("invoices")
      .find({ issuedAt: { $gte: backupTime } }, { projection: { number: 1 } })
      .toArray();
    const invoiceNumbers = invoices
      .slice(0, MAX_LISTED_INVOICES)
      .map(({ number }) => number);
    if (invoices.length > MAX_LISTED_INVOICES)
      invoiceNumbers.push(`and ${invoices.length - MAX_LISTED_INVOICES} more`);
    if (invoiceNumbers.length > 0)
      say(
        `invoices and credit notes issued since the backup: ${invoiceNumbers.join(", ")}`,
      );
  }
  const events = await eventLog(client.db(`${prefix}_analytics`))
    .aggregate([
      { $match: { receivedAt: { $gte: backupTime }, producer: { $in: services } } },
      { $sortByCount: "$eventType" },
    ])
    .toArray();
  if (events.length > 0)
    say(
      `events since the backup: ${events.map(({ _id, count }) => `${count} ${_id}`).join(", ")}`,
    );
}
