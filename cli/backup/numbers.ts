/**
 * Keeps a restore from reusing invoice and ticket numbers. Invoices and tickets created after the backup are lost, but
 * people still quote their numbers, for example when they pay. So the counters keep their values from before the
 * restore if these are readable, and otherwise jump ahead.
 */
import { DAY_MS } from "#backbone/basics";
import type { IssuedNumbers } from "#shared/mongo/unfinished-restore";
import { toRestoreCounterId } from "../../services/billing/documents/invoices/number.ts";
import { findLatestBackup } from "../../services/ops/backups.ts";
import type { Databases } from "../installation/transaction.ts";
import { say } from "../terminal/say.ts";

const SERVICES_WITH_COUNTERS = ["billing", "tickets"];
/**
 * How many invoice and ticket numbers a restore skips if the last issued number is unknown. It is more than any one
 * building would issue between a backup and its restore, so no number is used twice.
 */
const DEFAULT_SKIP_COUNT = 10_000;

type Counter = IssuedNumbers["counters"][string][number];

interface RestoreTarget extends Databases {
  services: readonly string[];
  manifest: { at: string };
  /**
   * The value of `--skip-numbers`. If it is undefined, DEFAULT_SKIP_COUNT numbers are skipped, unless the last issued
   * numbers are known.
   */
  skipNumbers?: number | undefined;
}

const counters = ({ client, prefix }: Databases, service: string) =>
  client.db(`${prefix}_${service}`).collection<Counter>("counters");
/**
 * Returns the collection in which a restore records the latest backup for which the counters are high enough. Without
 * that record, a second restore would mistake the databases for older ones, because they don't know of their own backup.
 */
const restoredNumbers = ({ client, prefix }: Databases) =>
  client.db(`${prefix}_ops`).collection<{ _id: "numbers"; at: Date }>("backups");
const prefixes = ({ client, prefix }: Databases) =>
  client
    .db(`${prefix}_billing`)
    .collection<IssuedNumbers["prefixes"][number]>("prefixes");

/**
 * Reads the current counters of invoice and ticket numbers, and the invoice prefixes. Call it before the restore
 * replaces the databases.
 */
export async function readIssuedNumbers(target: RestoreTarget): Promise<IssuedNumbers> {
  const latestBackup = await findLatestBackup(target.client.db(`${target.prefix}_ops`));
  const earlierRestore = await restoredNumbers(target).findOne({ _id: "numbers" });
  const followedAt = Math.max(
    Number(latestBackup?.place ? latestBackup.at : 0),
    Number(earlierRestore?.at ?? 0),
  );
  const issuedNumbers: IssuedNumbers = {
    followBackup: followedAt >= Date.parse(target.manifest.at),
    ...(followedAt > 0 && { followedBackupAt: new Date(followedAt) }),
    counters: {},
    prefixes: await prefixes(target).find().toArray(),
  };
  for (const service of SERVICES_WITH_COUNTERS)
    issuedNumbers.counters[service] = await counters(target, service).find().toArray();
  return issuedNumbers;
}

/**
 * Advances the restored counters past all numbers that may have been issued after the backup. It is safe to repeat
 * after an interruption, which only skips more numbers.
 */
export async function preventNumberReuse(
  target: RestoreTarget,
  issuedNumbers: IssuedNumbers | undefined,
  now: Date,
): Promise<void> {
  for (const service of SERVICES_WITH_COUNTERS.filter((name) =>
    target.services.includes(name),
  )) {
    const areLastNumbersKnown =
      (await mergeCounters(target, service, issuedNumbers?.counters[service] ?? [])) &&
      issuedNumbers?.followBackup;
    const skipCount =
      target.skipNumbers ?? (areLastNumbersKnown ? 0 : DEFAULT_SKIP_COUNT);
    if (service === "billing") await mergePrefixes(target, issuedNumbers?.prefixes ?? []);
    if (skipCount > 0) await skipNumbers(target, service, skipCount, now);
    else say(`${service}: numbers continue after the last ones that are known`);
  }
  // A database of `ops` that is not restored keeps its own record.
  if (!target.services.includes("ops")) return;
  const hasAllCounters = SERVICES_WITH_COUNTERS.every((name) =>
    target.services.includes(name),
  );
  const at = new Date(
    Math.max(
      Number(issuedNumbers?.followedBackupAt ?? 0),
      hasAllCounters ? Date.parse(target.manifest.at) : 0,
    ),
  );
  await restoredNumbers(target).replaceOne({ _id: "numbers" }, { at }, { upsert: true });
}

/**
 * Raises each restored counter of invoice or ticket numbers to the value that it had just before the restore. Returns
 * false if any restored counter is higher than its value before the restore. The replaced database was then behind the
 * backup, so the last issued numbers are unknown.
 */
async function mergeCounters(
  target: RestoreTarget,
  service: string,
  previousCounters: Counter[],
): Promise<boolean> {
  const collection = counters(target, service);
  const restoredCounters = await collection.find().toArray();
  const previousValues = new Map(previousCounters.map(({ _id, value }) => [_id, value]));
  if (previousCounters.length > 0)
    await collection.bulkWrite(
      previousCounters.map(({ _id, value }) => ({
        updateOne: { filter: { _id }, update: { $max: { value } }, upsert: true },
      })),
    );
  return restoredCounters.every(
    ({ _id, value }) => (previousValues.get(_id) ?? 0) >= value,
  );
}

async function mergePrefixes(
  target: RestoreTarget,
  previousPrefixes: IssuedNumbers["prefixes"],
): Promise<void> {
  for (const { _id, buildingIds } of previousPrefixes)
    await prefixes(target).updateOne(
      { _id },
      { $addToSet: { buildingIds: { $each: buildingIds } } },
      { upsert: true },
    );
}

async function skipNumbers(
  target: RestoreTarget,
  service: string,
  count: number,
  now: Date,
): Promise<void> {
  const collection = counters(target, service);
  // Invoice numbers start anew each year. A year's restore counter holds the starting value for series that don't exist
  // yet, so that they skip numbers too. Around New Year, the current year depends on a building's time zone, so both
  // possible years get such a counter.
  const firstYear = new Date(now.getTime() - DAY_MS).getUTCFullYear();
  const lastYear = new Date(now.getTime() + DAY_MS).getUTCFullYear();
  for (const year of service === "billing" ? [firstYear, lastYear] : [])
    await collection.updateOne(
      { _id: toRestoreCounterId(year) },
      { $max: { value: 0 } },
      { upsert: true },
    );
  await collection.updateMany({}, { $inc: { value: count } });
  say(
    `${service}: each series skips ${count} numbers, which may have been issued after the backup (--skip-numbers)`,
  );
}
