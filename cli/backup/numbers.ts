/**
 * Invoices and tickets from after a backup are lost with a restore, but people still hold their numbers and pay with
 * their references. So the counters never go back: they keep their values if those survive, and jump ahead otherwise.
 */
import { DAY_MS } from "#backbone/basics";
import type { IssuedNumbers } from "#shared/mongo/unfinished-restore";
import { floorId } from "../../services/billing/invoices/number.ts";
import { findLatestBackup } from "../../services/ops/backups.ts";
import type { Databases } from "../installation/transaction.ts";
import { say } from "../terminal/say.ts";

const NUMBERING = ["billing", "tickets"];
/** More than one building issues between a backup and its restore. */
const SKIPPED = 10_000;

type Counter = IssuedNumbers["counters"][string][number];

interface Target extends Databases {
  services: readonly string[];
  manifest: { at: string };
  /** The operator's choice. undefined: SKIPPED, unless the counters have survived. */
  skipNumbers?: number | undefined;
}

const counters = ({ client, prefix }: Databases, service: string) =>
  client.db(`${prefix}_${service}`).collection<Counter>("counters");
const prefixes = ({ client, prefix }: Databases) =>
  client
    .db(`${prefix}_billing`)
    .collection<IssuedNumbers["prefixes"][number]>("prefixes");

/** Call it before the databases are replaced. */
export async function readIssuedNumbers(target: Target): Promise<IssuedNumbers> {
  const latest = await findLatestBackup(target.client.db(`${target.prefix}_ops`));
  const issued: IssuedNumbers = {
    followBackup: latest?.place ? latest.at >= new Date(target.manifest.at) : false,
    counters: {},
    prefixes: await prefixes(target).find().toArray(),
  };
  for (const service of NUMBERING)
    issued.counters[service] = await counters(target, service).find().toArray();
  return issued;
}

/** Repeating it after an interruption only widens the gap. */
export async function protectNumbers(
  target: Target,
  issued: IssuedNumbers | undefined,
  now: Date,
): Promise<void> {
  for (const service of NUMBERING.filter((name) => target.services.includes(name))) {
    const isKnown =
      (await carryCounters(target, service, issued?.counters[service] ?? [])) &&
      issued?.followBackup;
    const skipped = target.skipNumbers ?? (isKnown ? 0 : SKIPPED);
    if (service === "billing") await carryPrefixes(target, issued?.prefixes ?? []);
    if (skipped > 0) await skipNumbers(target, service, skipped, now);
    else say(`${service}: numbers continue after the last ones that are known`);
  }
}

/** @returns false if the backup is ahead of the surviving counters, which then can't be complete */
async function carryCounters(
  target: Target,
  service: string,
  surviving: Counter[],
): Promise<boolean> {
  const collection = counters(target, service);
  const restored = await collection.find().toArray();
  const values = new Map(surviving.map(({ _id, value }) => [_id, value]));
  if (surviving.length > 0)
    await collection.bulkWrite(
      surviving.map(({ _id, value }) => ({
        updateOne: { filter: { _id }, update: { $max: { value } }, upsert: true },
      })),
    );
  return restored.every(({ _id, value }) => (values.get(_id) ?? 0) >= value);
}

async function carryPrefixes(
  target: Target,
  surviving: IssuedNumbers["prefixes"],
): Promise<void> {
  for (const { _id, buildingIds } of surviving)
    await prefixes(target).updateOne(
      { _id },
      { $addToSet: { buildingIds: { $each: buildingIds } } },
      { upsert: true },
    );
}

async function skipNumbers(
  target: Target,
  service: string,
  count: number,
  now: Date,
): Promise<void> {
  const collection = counters(target, service);
  // A building's year depends on its time zone.
  const first = new Date(now.getTime() - DAY_MS).getUTCFullYear();
  const last = new Date(now.getTime() + DAY_MS).getUTCFullYear();
  for (const year of service === "billing" ? [first, last] : [])
    await collection.updateOne(
      { _id: floorId(year) },
      { $max: { value: 0 } },
      { upsert: true },
    );
  await collection.updateMany({}, { $inc: { value: count } });
  say(
    `${service}: each series skips ${count} numbers, which may have been issued after the backup (--skip-numbers)`,
  );
}
