/** What a drill asks of the restored data. The restore has already counted the documents and built the unique indexes. */
import type { Db } from "mongodb";
import {
  computeBalancesFromPostings,
  findImbalances,
} from "../../services/billing/ledger/trial-balance.ts";
import { hasAdmin } from "../../services/iam/accounts/first-admin.ts";
import { users } from "../../services/iam/repository.ts";
import type { Databases } from "../installation/transaction.ts";
import type { Report } from "../terminal/report.ts";
import { StartError } from "../terminal/say.ts";
import { collectionsOf } from "./catalog.ts";

const LIVE_TOO = "check whether the live data have the same fault";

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
  if (!(await hasAdmin(db))) throw new StartError("There is no administrator", LIVE_TOO);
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
        LIVE_TOO,
      );
  return `${postings} postings, which balance in every building`;
}

/** Uploads and invoices are GridFS files. */
async function checkFiles(databases: readonly Db[]): Promise<string> {
  let count = 0;
  for (const db of databases)
    for (const { name } of (await collectionsOf(db)).filter((one) =>
      one.name.endsWith(".files"),
    )) {
      const files = db.collection(name);
      const chunks = {
        from: name.replace(/files$/, "chunks"),
        localField: "_id",
        foreignField: "files_id",
        pipeline: [{ $project: { bytes: { $binarySize: "$data" } } }],
        as: "chunks",
      };
      const cut = await files
        .aggregate([
          { $lookup: chunks },
          { $match: { $expr: { $ne: ["$length", { $sum: "$chunks.bytes" }] } } },
          { $limit: 1 },
        ])
        .next();
      if (cut)
        throw new StartError(
          `The file ${cut._id} in ${files.namespace} is incomplete`,
          LIVE_TOO,
        );
      count += await files.countDocuments();
    }
  return `${count}, all complete`;
}
