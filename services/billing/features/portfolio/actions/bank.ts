import type { Db } from "mongodb";
import { AppError, MalformedUploadError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import type { Finding } from "#shared/tables/findings";
import { inWorker } from "#shared/workers/pool";
import type { locateAccounts } from "../../../documents/bank-files/locate.ts";
import { viewTransfer } from "../../../documents/bank-files/model.ts";
import {
  buildTransferFilter,
  transfers,
} from "../../../documents/bank-files/repository.ts";
import type { ExportSettings } from "../../../documents/bank-files/table/read-export.ts";
import { loadRememberedLayouts } from "../../../documents/bank-files/table/remembered.ts";
import { billingSettings } from "../../../documents/invoices/repository.ts";
import { loadManagedBuildingIds } from "../scope.ts";

export const listAllTransfers = implement(
  "billing.listAllTransfers",
  async ({ params, actor, store: { db } }) => {
    const buildingId = {
      $in: await loadManagedBuildingIds(db, actor, params.buildingIds),
    };
    // The check for transfers that still await automatic matching comes before reading the page. In the opposite order,
    // matching could finish between the two reads, and the response would show an outdated page with `isMatching:
    // false`.
    const unmatchedTransfer = await transfers(db).findOne(
      { buildingId, status: "new" },
      { projection: { _id: 1 } },
    );
    const page = await findPage(
      transfers(db),
      { buildingId, ...buildTransferFilter(params) },
      params,
      viewTransfer,
    );
    const doubtfulTransfer = await transfers(db).findOne(
      { buildingId, ...buildTransferFilter({ doubtful: true, direction: "both" }) },
      { projection: { _id: 1 } },
    );
    return {
      ...page,
      isMatching: unmatchedTransfer !== null,
      hasDoubtful: doubtfulTransfer !== null,
    };
  },
);

const locateInWorker = inWorker<typeof locateAccounts>(
  new URL("../../../documents/bank-files/locate.ts", import.meta.url),
  "locateAccounts",
);

/**
 * The maximum number of import settings (country, currency and column mapping) with which one spreadsheet is parsed.
 * This limits the work for a file that none of the settings can read.
 */
const MAX_PARSE_ATTEMPTS = 20;

/**
 * Returns the distinct settings (country, currency and remembered column mapping) with which the buildings' imports
 * would read a CSV or .xlsx file.
 */
async function listTableSettings(
  db: Db,
  buildings: readonly { id: string; iban: string; currency: string | null }[],
): Promise<Omit<ExportSettings, "now">[]> {
  const allSettings = [];
  for (const { id, iban, currency } of buildings)
    allSettings.push({ own: iban, currency, ...(await loadRememberedLayouts(db, id)) });
  const layouts = allSettings.flatMap((settings) => settings.layouts ?? []);
  const distinctSettings = new Map(
    allSettings.map((settings) => [
      JSON.stringify([settings.own.slice(0, 2), settings.currency, settings.remembered]),
      settings,
    ]),
  );
  return [...distinctSettings.values()]
    .slice(0, MAX_PARSE_ATTEMPTS)
    .map((settings) => ({ ...settings, layouts }));
}

/**
 * Returns true if a CSV or Excel bank statement could not be parsed, so that it is worth trying another building's
 * import settings. Errors in the bank formats CAMT and MT940 (code BANK_FILE_INVALID) and in the encoding don't count,
 * because no building's setting affects them.
 */
const isTableError = (error: unknown): boolean =>
  error instanceof AppError &&
  error.code === "STATEMENT_INVALID" &&
  !["BANK_FILE_INVALID", "ENCODING_UNKNOWN"].includes(
    (error.data.errors as Partial<Finding>[])[0]?.code ?? "",
  );

export const locateStatement = implement(
  "billing.locateStatement",
  async ({ params, actor, store: { db }, now, upload }) => {
    if (!upload || !params.sha256) throw new MalformedUploadError();
    const file = await readAll(upload);
    const options = { encoding: params.encoding };
    const buildingSettings = await billingSettings(db)
      .find(
        { _id: { $in: await loadManagedBuildingIds(db, actor, undefined) } },
        { projection: { iban: 1, currency: 1 } },
      )
      .toArray();
    const buildings = buildingSettings.flatMap(({ _id: id, iban, currency }) =>
      iban ? { id, iban, currency } : [],
    );
    try {
      return {
        accounts: await locateInWorker(file, buildings, {
          own: "",
          now,
          currency: "EUR",
          options,
        }),
      };
    } catch (error) {
      if (!isTableError(error)) throw error;
      for (const tableSettings of await listTableSettings(db, buildings)) {
        const accounts = await locateInWorker(file, buildings, {
          ...tableSettings,
          now,
          options,
        }).catch((retryError: unknown) =>
          isTableError(retryError) ? undefined : Promise.reject(retryError),
        );
        if (accounts) return { accounts };
      }
      throw error;
    }
  },
);
