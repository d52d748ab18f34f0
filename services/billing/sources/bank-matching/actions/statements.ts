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
import { unpackList } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { IbanMissingError } from "../../../documents/bank-files/errors.ts";
import type { transfersInFile } from "../../../documents/bank-files/import-file.ts";
import {
  type StatementDoc,
  type TransferDoc,
  viewStatement,
} from "../../../documents/bank-files/model.ts";
import { statements } from "../../../documents/bank-files/repository.ts";
import { loadRememberedLayouts } from "../../../documents/bank-files/table/remembered.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { storeStatement } from "../store-statement.ts";
import { startWithdrawal } from "../withdraw.ts";

const readFile = inWorker<typeof transfersInFile>(
  new URL("../../../documents/bank-files/import-file.ts", import.meta.url),
  "transfersInFile",
);

const MAX_PREVIEWED_TRANSFERS = 20;
const buildPreview = (newTransfers: readonly TransferDoc[]) => ({
  dryRun: true,
  preview: [1, -1]
    .flatMap((sign) =>
      newTransfers
        .filter(({ amount }) => amount * sign > 0)
        .slice(0, MAX_PREVIEWED_TRANSFERS),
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
  const { iban: ownIban, currency } = await loadOrCreateSettings(
    { db: store.db, call, now },
    buildingId,
  );
  if (!ownIban) throw new IbanMissingError();
  const statementInfo = { _id: newId(), buildingId, createdAt: now };
  const tableSettings = {
    currency,
    options,
    ...(await loadRememberedLayouts(store.db, buildingId)),
  };
  const { transfers, outgoing, ...fileSummary } = await readFile(
    await readAll(upload),
    ownIban,
    statementInfo,
    tableSettings,
  );
  const credits = await unpackList(transfers);
  const allTransfers = credits.concat(await unpackList(outgoing));
  const storeImport = async (tx: Tx<"billing">) => {
    const file = {
      ...statementInfo,
      ...fileSummary,
      name,
      sha256,
      transfers: credits.length,
    };
    const {
      statement,
      fresh: newTransfers,
      warnings,
    } = await storeStatement(tx, file, allTransfers, dryRun);
    return {
      ...viewStatement(statement),
      ...(warnings.length > 0 && { warnings }),
      ...(dryRun && buildPreview(newTransfers)),
    };
  };
  const tryStoreImport = () =>
    store.inTransaction(storeImport, { group: `statements of ${buildingId}` });
  // A duplicate key means that another process has imported the same data concurrently. Retry once, because the retry
  // will find that data.
  return tryStoreImport().catch((error: unknown) => {
    if (isDuplicateKey(error)) return tryStoreImport();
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

/**
 * Returns the statement if it exists and the actor manages its building.
 * @throws NotFoundError
 */
function checkManagedStatement(
  statement: StatementDoc | null,
  actor: Actor,
): StatementDoc {
  if (!statement || !isManagerOf(actor, statement.buildingId))
    throw new NotFoundError("The statement");
  return statement;
}

export const getStatement = implement(
  "billing.getStatement",
  async ({ params, actor, store }) =>
    viewStatement(
      checkManagedStatement(
        await statements(store.db).findOne({ _id: params.id }),
        actor,
      ),
    ),
);

export const withdrawStatement = implement(
  "billing.withdrawStatement",
  async ({ params: { id: _id, reason }, actor, ifMatch, store }) => {
    const { buildingId } = checkManagedStatement(
      await statements(store.db).findOne({ _id }),
      actor,
    );
    return store.inTransaction(
      async (tx) => {
        const loadStatement = async (): Promise<StatementDoc> =>
          checkManagedStatement(await statements(tx).findOne({ _id }), actor);
        const statement = await loadStatement();
        checkVersion(statement, ifMatch);
        await startWithdrawal(tx, statement, reason);
        return viewStatement(await loadStatement());
      },
      { group: `statements of ${buildingId}` },
    );
  },
);
