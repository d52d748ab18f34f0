import type { Db } from "mongodb";
import { AppError, MalformedUploadError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import type { Finding } from "#shared/tables/findings";
import { inWorker } from "#shared/workers/pool";
import type { locateAccounts } from "../../bank-files/locate.ts";
import { viewTransfer } from "../../bank-files/model.ts";
import { filterTransfers, transfers } from "../../bank-files/repository.ts";
import type { ExportSetting } from "../../bank-files/table/read-export.ts";
import { loadRemembered } from "../../bank-files/table/remembered.ts";
import { settingsOf } from "../../invoices/repository.ts";
import { loadScope } from "../scope.ts";

export const listAllTransfers = implement(
  "billing.listAllTransfers",
  async ({ params, actor, store: { db } }) => {
    const buildingId = { $in: await loadScope(db, actor, params.buildingIds) };
    // First, so that no transfer is missed that is matched between the two reads.
    const unmatched = await transfers(db).findOne(
      { buildingId, status: "new" },
      { projection: { _id: 1 } },
    );
    const page = await findPage(
      transfers(db),
      { buildingId, ...filterTransfers(params) },
      params,
      viewTransfer,
    );
    const doubtful = await transfers(db).findOne(
      { buildingId, ...filterTransfers({ doubtful: true, direction: "both" }) },
      { projection: { _id: 1 } },
    );
    return { ...page, isMatching: unmatched !== null, hasDoubtful: doubtful !== null };
  },
);

const locate = inWorker<typeof locateAccounts>(
  new URL("../../bank-files/locate.ts", import.meta.url),
  "locateAccounts",
);

/** Bounds the work for a file that nobody can read. */
const MAX_READINGS = 20;

/** The different ways in which the buildings' imports read a table. */
async function listReadings(
  db: Db,
  buildings: readonly { id: string; iban: string; currency: string | null }[],
): Promise<Omit<ExportSetting, "now">[]> {
  const all = [];
  for (const { id, iban, currency } of buildings)
    all.push({ own: iban, currency, ...(await loadRemembered(db, id)) });
  const layouts = all.flatMap((one) => one.layouts ?? []);
  const distinct = new Map(
    all.map((one) => [
      JSON.stringify([one.own.slice(0, 2), one.currency, one.remembered]),
      one,
    ]),
  );
  return [...distinct.values()]
    .slice(0, MAX_READINGS)
    .map((one) => ({ ...one, layouts }));
}

/** CAMT and MT940 are read alike for every building, and all their faults have this code. */
const isAboutTable = (error: unknown): boolean =>
  error instanceof AppError &&
  error.code === "STATEMENT_INVALID" &&
  (error.data.errors as Partial<Finding>[])[0]?.code !== "BANK_FILE_INVALID";

export const locateStatement = implement(
  "billing.locateStatement",
  async ({ params, actor, store: { db }, now, upload }) => {
    if (!upload || !params.sha256) throw new MalformedUploadError();
    const file = await readAll(upload);
    const found = await settingsOf(db)
      .find(
        { _id: { $in: await loadScope(db, actor, undefined) } },
        { projection: { iban: 1, currency: 1 } },
      )
      .toArray();
    const buildings = found.flatMap(({ _id: id, iban, currency }) =>
      iban ? { id, iban, currency } : [],
    );
    try {
      return {
        accounts: await locate(file, buildings, { own: "", now, currency: "EUR" }),
      };
    } catch (error) {
      if (!isAboutTable(error)) throw error;
      for (const reading of await listReadings(db, buildings)) {
        const accounts = await locate(file, buildings, { ...reading, now }).catch(
          (next: unknown) => (isAboutTable(next) ? undefined : Promise.reject(next)),
        );
        if (accounts) return { accounts };
      }
      throw error;
    }
  },
);
