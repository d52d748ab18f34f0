import { MalformedUploadError } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { inWorker } from "#shared/workers/pool";
import type { locateAccounts } from "../../bank-files/locate.ts";
import { viewTransfer } from "../../bank-files/model.ts";
import { filterTransfers, transfers } from "../../bank-files/repository.ts";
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
    return { ...page, isMatching: unmatched !== null };
  },
);

const locate = inWorker<typeof locateAccounts>(
  new URL("../../bank-files/locate.ts", import.meta.url),
  "locateAccounts",
);

export const locateStatement = implement(
  "billing.locateStatement",
  async ({ params, actor, store: { db }, now, upload }) => {
    if (!upload || !params.sha256) throw new MalformedUploadError();
    const file = await readAll(upload);
    const found = await settingsOf(db)
      .find(
        { _id: { $in: await loadScope(db, actor, undefined) } },
        { projection: { iban: 1 } },
      )
      .toArray();
    const buildings = found.flatMap(({ _id: id, iban }) => (iban ? { id, iban } : []));
    return { accounts: await locate(file, buildings, now) };
  },
);
