/**
 * The checks that a drill (a test restore of a backup) runs on the restored data. Document counts and unique indexes
 * are not checked here, because the restore itself has verified them.
 */
import type { Db } from "mongodb";
import {
  computeBalancesFromPostings,
  findImbalances,
} from "../../services/billing/books/ledger/trial-balance.ts";
import { hasAdmin } from "../../services/iam/accounts/first-admin.ts";
import { users } from "../../services/iam/repository.ts";
import type { Databases } from "../installation/transaction.ts";
import type { Report } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";
import { listCollections } from "./catalog.ts";

const CHECK_LIVE_DATA_REMEDY = "check whether the live data have the same fault";

export async function checkRestored(
  report: Report,
  { client, prefix }: Databases,
  services: readonly string[],
): Promise<void> {
  const db = (service: string): Db => client.db(`${prefix}_${service}`);
  if (services.includes("iam"))
    await report.check("accounts", () => checkAccounts(db("iam")));
  if (services.includes("billing"))
    await report.check("ledger", () => checkLedger(db("billing")));
  await report.check("files", () => checkFiles(services.map(db)));
}

async function checkAccounts(db: Db): Promise<string> {
  if (!(await hasAdmin(db)))
    throw new StartError("There is no administrator", CHECK_LIVE_DATA_REMEDY);
  return `${await users(db).countDocuments()}, with an administrator`;
}

async function checkLedger(db: Db): Promise<string> {
  const { postings, balances } = await computeBalancesFromPostings(db);
  for (const [buildingId, lines] of Map.groupBy(
    balances.values(),
    (line) => line.buildingId,
  ))
    if (findImbalances(lines).length > 0)
      throw new StartError(
        `The postings of building ${buildingId} do not balance`,
        CHECK_LIVE_DATA_REMEDY,
      );
  return `${postings} postings, which balance in every building`;
}

/** Checks that the chunks of every GridFS file, such as an upload or an invoice, add up to the file's length. */
async function checkFiles(databases: readonly Db[]): Promise<string> {
  let count = 0;
  for (const db of databases)
    for (const { name } of (await listCollections(db)).filter((collection) =>
      collection.name.endsWith(".files"),
    )) {
      const files = db.collection(name);
      const chunks = {
        from: name.replace(/files$/, "chunks"),
        localField: "_id",
        foreignField: "files_id",
        pipeline: [{ $project: { bytes: { $binarySize: "$data" } } }],
        as: "chunks",
      };
      const incompleteFile = await files
        .aggregate([
          { $lookup: chunks },
          { $match: { $expr: { $ne: ["$length", { $sum: "$chunks.bytes" }] } } },
          { $limit: 1 },
        ])
        .next();
      if (incompleteFile)
        throw new StartError(
          `The file ${incompleteFile._id} in ${files.namespace} is incomplete`,
          CHECK_LIVE_DATA_REMEDY,
        );
      count += await files.countDocuments();
    }
  return `${count}, all complete`;
}
