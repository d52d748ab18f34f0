import type { Tx } from "#backbone";
import {
  checkVersion,
  MalformedUploadError,
  NotFoundError,
  newId,
} from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { readAll } from "#shared/files/stream";
import { findPage } from "#shared/mongo/find-page";
import { unpack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { IbanMissingError } from "../../bank-files/errors.ts";
import type { transfersInFile } from "../../bank-files/import-file.ts";
import {
  type StatementDoc,
  type TransferDoc,
  viewStatement,
} from "../../bank-files/model.ts";
import { statements } from "../../bank-files/repository.ts";
import { loadRemembered } from "../../bank-files/table/remembered.ts";
import { knownSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { completePostingsOf } from "../../ledger/complete-postings.ts";
import { storeStatement } from "../store.ts";
import { withdraw } from "../withdraw.ts";

const readFile = inWorker<typeof transfersInFile>(
  new URL("../../bank-files/import-file.ts", import.meta.url),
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
    ...(await loadRemembered(store.db, buildingId)),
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
    const file = { ...about, ...read, name, sha256, transfers: credits.length };
    const { statement, fresh, warnings } = await storeStatement(tx, file, all, dryRun);
    return {
      ...viewStatement(statement),
      ...(warnings.length > 0 && { warnings }),
      ...(dryRun && previewOf(fresh)),
    };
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

/** @throws NotFoundError */
function checkManaged(statement: StatementDoc | null, actor: Actor): StatementDoc {
  if (!statement || !isManagerOf(actor, statement.buildingId))
    throw new NotFoundError("The statement");
  return statement;
}

export const getStatement = implement(
  "billing.getStatement",
  async ({ params, actor, store }) =>
    viewStatement(
      checkManaged(await statements(store.db).findOne({ _id: params.id }), actor),
    ),
);

export const withdrawStatement = implement(
  "billing.withdrawStatement",
  async ({ params: { id: _id, reason }, actor, ifMatch, store }) => {
    const { buildingId } = checkManaged(
      await statements(store.db).findOne({ _id }),
      actor,
    );
    // Postings of earlier releases take their captions from the transfers.
    await completePostingsOf(store.db, buildingId);
    return store.inTransaction(
      async (tx) => {
        const load = async (): Promise<StatementDoc> =>
          checkManaged(await statements(tx).findOne({ _id }), actor);
        const statement = await load();
        checkVersion(statement, ifMatch);
        await withdraw(tx, statement, reason);
        return viewStatement(await load());
      },
      { group: `statements of ${buildingId}` },
    );
  },
);
