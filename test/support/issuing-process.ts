/**
 * A child process that issues invoices as a node of the product does, so that a test can kill it midway.
 * Its arguments are the database, the building id and a mode: `run` with a charge run's id, or `each` with the ids of
 * drafts to issue concurrently.
 */

import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import { isTransient } from "#backbone/support";
import { testServers } from "#harness/servers";
import { createRegistry } from "#shared/domain/registry";
import { createMongoClient } from "../../mixins/base/mongo/client.ts";
import { BackgroundSlots } from "../../mixins/base/util/process/background-slots.ts";
import { GroupCommit } from "../../mixins/outbox/batching/group-commit.ts";
import type { TransactionOptions } from "../../mixins/outbox/tx.ts";
import { issueAll } from "../../services/billing/books/issuing/issue.ts";
import type { InvoiceDoc } from "../../services/billing/documents/invoices/model.ts";
import { findSettings } from "../../services/billing/documents/invoices/repository.ts";
import { issueBatch } from "../../services/billing/sources/house-fees/issue-run.ts";
import { contracts } from "../../services/contracts.ts";

const [name = "", buildingId = "", mode = "", ...ids] = process.argv.slice(2);
// The client gets a unique name, because a node aborts the open transactions of an earlier node with the same name.
const client = createMongoClient(testServers().mongoUrl, newId());
const options: TransactionOptions = {
  client,
  db: client.db(name),
  service: "billing",
  registry: createRegistry(contracts),
  now: new Date(),
  cause: { correlationId: newId(), actorId: "system:test" },
};
const groups = new GroupCommit(new BackgroundSlots());

/**
 * Runs `work` in a transaction, and retries after a transient error, as a client does after a 503. This happens when
 * other processes hold the invoice number counter for too long.
 */
async function runWithRetry<R>(work: (tx: Tx<"billing">) => Promise<R>): Promise<R> {
  try {
    return await groups.run(buildingId, options, work);
  } catch (error) {
    if (isTransient(error)) return runWithRetry(work);
    throw error;
  }
}

async function issueOne(tx: Tx<"billing">, id: string): Promise<void> {
  const draft = await tx.collection<InvoiceDoc>("invoices").findOne({ _id: id });
  if (!draft) throw new Error(`There is no draft ${id}.`);
  await issueAll(tx, {
    settings: await findSettings(tx, buildingId),
    kind: "invoice",
    drafts: [draft],
  });
}

if (mode === "run")
  while (await runWithRetry((tx) => issueBatch(tx, { runId: ids[0] ?? "", buildingId })));
else await Promise.all(ids.map((id) => runWithRetry((tx) => issueOne(tx, id))));
await client.close();
