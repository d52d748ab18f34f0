/** One PDF of the invoices that reach their payers neither by a login nor by e-mail. */
import { Readable } from "node:stream";
import { CHUNK_SIZE, NotFoundError } from "#backbone/basics";
import type { ActionContext } from "#shared/domain/implement";
import { readSnapshot } from "#shared/mongo/read-snapshot";
import { pack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { knownSettings } from "../invoices/load-settings.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import type { renderLetters } from "../invoices/pdf/render.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { addressBook } from "./addresses.ts";
import { RunBusyError } from "./errors.ts";
import { findRun } from "./repository.ts";

const render = inWorker<typeof renderLetters>(
  new URL("../invoices/pdf/render.ts", import.meta.url),
  "renderLetters",
);

/**
 * @throws NotFoundError if a run is not the caller's, or nothing needs printing; RunBusyError while some of the letters
 * are still being issued or taken back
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
  const letters: InvoiceDoc[] = [];
  const houses: Record<string, SettingsDoc["house"]> = {};
  let title = "";
  for (const id of runIds) {
    const { buildingId, period, status, found } = await readSnapshot(db, async (db) => ({
      ...(await findRun(db, id, actor)),
      found: await invoices(db)
        .find({ runId: id, status: { $ne: "void" }, payerId: null })
        .sort({ _id: 1 })
        .batchSize(CHUNK_SIZE)
        .toArray(),
    }));
    const addressOf = await addressBook({ db, call }, buildingId, found);
    const byPost = found.filter((invoice) => addressOf(invoice) === undefined);
    const issued = byPost.filter((invoice) => invoice.status !== "draft");
    if (status === "issuing" && issued.length < byPost.length)
      throw new RunBusyError(status);
    if (status === "crediting" && issued.length > 0) throw new RunBusyError(status);
    letters.push(...issued);
    const { house, prefix } = await knownSettings({ db, call, now }, buildingId);
    houses[buildingId] = house;
    title = runIds.length > 1 ? period : `${prefix} ${period}`;
  }
  if (letters.length === 0)
    throw new NotFoundError("An issued invoice that needs printing");
  const file = await render(await pack(letters), houses, title);
  sendFile({ name: `${title}.pdf`, type: "application/pdf", bytes: file.length });
  return Readable.from([file]);
}
