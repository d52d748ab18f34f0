/** One PDF of the invoices that reach their payers neither by a login nor by e-mail. */
import { Readable } from "node:stream";
import { NotFoundError, PIECE } from "#backbone/basics";
import type { ActionContext } from "#shared/domain/implement";
import { pack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { knownSettings } from "../invoices/load-settings.ts";
import type { InvoiceDoc } from "../invoices/model.ts";
import type { renderLetters } from "../invoices/pdf/render.ts";
import { invoices } from "../invoices/repository.ts";
import type { SettingsDoc } from "../invoices/settings.ts";
import { addressBook } from "./addresses.ts";
import { findRun } from "./repository.ts";

const render = inWorker<typeof renderLetters>(
  new URL("../invoices/pdf/render.ts", import.meta.url),
  "renderLetters",
);

/** @throws NotFoundError if a run is not the caller's, or nothing needs printing */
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
    const { _id: runId, buildingId, period } = await findRun(db, id, actor);
    const issued = await invoices(db)
      .find({ runId, status: { $nin: ["draft", "void"] }, payerId: null })
      .sort({ _id: 1 })
      .batchSize(PIECE)
      .toArray();
    const addressOf = await addressBook({ db, call }, buildingId, issued);
    letters.push(...issued.filter((invoice) => addressOf(invoice) === undefined));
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
