import type { Tx } from "#backbone";
import {
  inPieces,
  MalformedUploadError,
  NotFoundError,
  newId,
  PIECE,
} from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import type { TableReport } from "#shared/tables/schemas";
import { viewOf } from "#shared/view";
import { unpack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { knownSettings } from "../../invoicing/house.ts";
import { checkManages } from "../../invoicing/repository.ts";
import { StatementSchema } from "../contract.ts";
import { IbanMissingError } from "../errors.ts";
import type { transfersInFile } from "../import-file.ts";
import { matchJob } from "../match-job.ts";
import type { StatementDoc, TransferDoc } from "../model.ts";
import { checkForm } from "../other-form.ts";
import { STATEMENTS, statements, TRANSFERS } from "../repository.ts";
import { rememberedFor } from "../table/remembered.ts";
import { withoutTwins } from "../twins.ts";

const viewStatement = viewOf(StatementSchema);
const readFile = inWorker<typeof transfersInFile>(
  new URL("../import-file.ts", import.meta.url),
  "transfersInFile",
);

const MAX_PREVIEWED = 20;
const previewOf = (fresh: readonly TransferDoc[]) => ({
  dryRun: true,
  preview: [1, -1]
    .flatMap((sign) =>
      fresh.filter(({ amount }) => amount * sign > 0).slice(0, MAX_PREVIEWED),
    )
    .map(({ day, amount, currency, name, iban, text }) => ({
      day,
      amount,
      currency,
      name,
      iban,
      text,
    })),
});

/** They may be cells of debits, of which nothing is kept. */
const withoutSamples = (table: TableReport): TableReport => ({
  ...table,
  columns: table.columns.map(({ samples: _, ...column }) => column),
});

/** The transfers that were not imported from an earlier file. */
async function freshOf(
  tx: Tx<"billing">,
  buildingId: string,
  all: readonly TransferDoc[],
): Promise<TransferDoc[]> {
  const fresh: TransferDoc[] = [];
  for await (const some of inPieces(all)) {
    const keys = some.map(({ key }) => key);
    const known = await tx
      .collection<TransferDoc>(TRANSFERS)
      .find({ buildingId, key: { $in: keys } }, { projection: { key: 1 } })
      .toArray();
    const there = new Set(known.map(({ key }) => key));
    fresh.push(...some.filter(({ key }) => !there.has(key)));
  }
  return fresh;
}

/** Drops what was imported from another CAMT message, in other words. @param all the file's transfers */
async function withoutImportedTwins(
  tx: Tx<"billing">,
  fresh: readonly TransferDoc[],
  all: readonly TransferDoc[],
): Promise<TransferDoc[]> {
  const [first] = fresh;
  if (first?.form !== "camt") return [...fresh];
  const keys = new Set<string>();
  for await (const some of inPieces(all)) for (const { key } of some) keys.add(key);
  let kept: TransferDoc[] = [];
  for (const [message, told] of Map.groupBy(fresh, (one) => one.message ?? "camt.053")) {
    const others: TransferDoc[] = [];
    const stored = tx.collection<TransferDoc>(TRANSFERS).find(
      {
        buildingId: first.buildingId,
        day: { $in: [...new Set(told.map(({ day }) => day))] },
        // Earlier releases read only CAMT.053, and did not store the message.
        message: { $ne: message, ...(message === "camt.053" && { $exists: true }) },
      },
      { sort: { _id: 1 }, batchSize: PIECE },
    );
    for await (const transfer of stored)
      if (!keys.has(transfer.key)) others.push(transfer);
    kept = kept.concat(await withoutTwins(told, others));
  }
  return kept;
}

export const importStatement = implement("billing.importStatement", async (context) => {
  const { params, actor, store, call, now, upload } = context;
  const { id: buildingId, name, sha256, dryRun, ...options } = params;
  checkManages(actor, buildingId);
  if (!upload || !sha256) throw new MalformedUploadError();
  const { iban: own, currency } = await knownSettings(
    { db: store.db, call, now },
    buildingId,
  );
  if (!own) throw new IbanMissingError();
  const about = { _id: newId(), buildingId, createdAt: now };
  const forTables = {
    currency,
    options,
    remembered: await rememberedFor(store.db, buildingId),
  };
  const { transfers, outgoing, ...read } = await readFile(
    await readAll(upload),
    own,
    about,
    forTables,
  );
  const credits = await unpack(transfers);
  const all = credits.concat(await unpack(outgoing));
  const write = async (tx: Tx<"billing">) => {
    const collection = tx.collection<StatementDoc>(STATEMENTS);
    const same = await collection.findOne({ buildingId, sha256 });
    if (same)
      return viewStatement({
        ...same,
        fresh: 0,
        freshDebits: 0,
        ...(dryRun && previewOf([])),
      });
    const unknown = await freshOf(tx, buildingId, all);
    await checkForm(tx, buildingId, unknown, read.layout);
    const fresh = await withoutImportedTwins(tx, unknown, all);
    const freshDebits = fresh.filter(({ amount }) => amount < 0).length;
    const counts = {
      transfers: credits.length,
      fresh: fresh.length - freshDebits,
      freshDebits,
      ...read,
    };
    const statement: StatementDoc = {
      ...about,
      ...counts,
      name,
      sha256,
      version: 1,
      updatedAt: now,
    };
    if (dryRun) return viewStatement({ ...statement, ...previewOf(fresh) });
    if (statement.table) statement.table = withoutSamples(statement.table);
    await collection.insertOne(statement);
    for await (const some of inPieces(fresh))
      await tx.collection<TransferDoc>(TRANSFERS).insertMany(some);
    if (fresh.length > 0) await tx.schedule(matchJob(statement._id));
    return viewStatement(statement);
  };
  const once = () => store.inTransaction(write, { group: `statements of ${buildingId}` });
  // Another process imported the same data concurrently; the retry will find it.
  return once().catch((error: unknown) => {
    if (isDuplicateKey(error)) return once();
    throw error;
  });
});

export const listStatements = implement(
  "billing.listStatements",
  async ({ params, actor, store }) => {
    checkManages(actor, params.id);
    return findPage(
      statements(store.db),
      { buildingId: params.id },
      params,
      viewStatement,
    );
  },
);

export const getStatement = implement(
  "billing.getStatement",
  async ({ params, actor, store }) => {
    const statement = await statements(store.db).findOne({ _id: params.id });
    if (!statement || !isManagerOf(actor, statement.buildingId))
      throw new NotFoundError("The statement");
    return viewStatement(statement);
  },
);
