/**
 * Prints the invoices that must be sent by post, because their payers have neither a user account nor an e-mail
 * address.
 */
import { Readable } from "node:stream";
import { CHUNK_SIZE, NotFoundError } from "#backbone/basics";
import type { ActionContext } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { packList } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { loadOrCreateSettings } from "../../documents/invoices/load-settings.ts";
import type { InvoiceDoc } from "../../documents/invoices/model.ts";
import type { renderLetters } from "../../documents/invoices/pdf/render.ts";
import { invoices } from "../../documents/invoices/repository.ts";
import type { SettingsDoc } from "../../documents/invoices/settings.ts";
import { loadEmailLookup } from "./addresses.ts";
import { RunBusyError } from "./errors.ts";
import { findRun } from "./repository.ts";

const render = inWorker<typeof renderLetters>(
  new URL("../../documents/invoices/pdf/render.ts", import.meta.url),
  "renderLetters",
);

/**
 * Returns one PDF with all invoices of the given fee runs (batches of invoices) that must be sent by post.
 * @throws NotFoundError if the caller doesn't manage a run's building, or if nothing needs printing
 * @throws RunBusyError while some of these invoices are still being issued or credited
 */
export async function printRuns(
  {
    actor,
    store: { db },
    call,
    now,
    sendFile,
  }: Omit<ActionContext<"billing.printRun">, "params">,
  runIds: readonly string[],
): Promise<Readable> {
  const invoicesToPrint: InvoiceDoc[] = [];
  const buildings: Record<string, SettingsDoc["house"]> = {};
  let title = "";
  for (const id of runIds) {
    const { buildingId, period, status, runInvoices } = await readSnapshot(
      db,
      async (db) => ({
        ...(await findRun(db, id, actor)),
        runInvoices: await invoices(db)
          .find({ runId: id, status: { $ne: "void" }, payerId: null })
          .sort({ _id: 1 })
          .batchSize(CHUNK_SIZE)
          .toArray(),
      }),
    );
    const findEmail = await loadEmailLookup({ db, call }, buildingId, runInvoices);
    const postalInvoices = runInvoices.filter(
      (invoice) => findEmail(invoice) === undefined,
    );
    const issuedInvoices = postalInvoices.filter((invoice) => invoice.status !== "draft");
    if (status === "issuing" && issuedInvoices.length < postalInvoices.length)
      throw new RunBusyError(status);
    if (status === "crediting" && issuedInvoices.length > 0)
      throw new RunBusyError(status);
    invoicesToPrint.push(...issuedInvoices);
    const { house, prefix } = await loadOrCreateSettings({ db, call, now }, buildingId);
    buildings[buildingId] = house;
    title = runIds.length > 1 ? period : `${prefix} ${period}`;
  }
  if (invoicesToPrint.length === 0)
    throw new NotFoundError("An issued invoice that needs printing");
  const file = await render(await packList(invoicesToPrint), buildings, title);
  sendFile({ name: `${title}.pdf`, type: "application/pdf", bytes: file.length });
  return Readable.from([file]);
}
