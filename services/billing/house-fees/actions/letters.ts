/** How invoices reach payers without a login: by e-mail, or on paper. */
import { Readable } from "node:stream";
import { NotFoundError, PIECE } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { pack } from "#shared/workers/packed";
import { inWorker } from "#shared/workers/pool";
import { knownSettings } from "../../invoices/load-settings.ts";
import type { renderLetters } from "../../invoices/pdf/render.ts";
import { invoices, readInvoice } from "../../invoices/repository.ts";
import { addressBook } from "../addresses.ts";
import { findRun } from "../repository.ts";

const lettersOf = inWorker<typeof renderLetters>(
  new URL("../../invoices/pdf/render.ts", import.meta.url),
  "renderLetters",
);

export const invoiceAddressee = implement(
  "billing.invoiceAddressee",
  async ({ params, store: { db }, call }) => {
    const asked = await readInvoice(db, params.id);
    // A credit note names no unit.
    const invoice = asked?.corrects ? await readInvoice(db, asked.corrects.id) : asked;
    if (!invoice) return { addressee: null };
    const { buildingId, buyer, language } = invoice;
    const email = (await addressBook({ db, call }, buildingId, [invoice]))(invoice);
    return { addressee: email ? { email, name: buyer.name, language } : null };
  },
);

export const printRun = implement(
  "billing.printRun",
  async ({ params, actor, store: { db }, call, now, sendFile }) => {
    const { _id: runId, buildingId, period } = await findRun(db, params.id, actor);
    const issued = await invoices(db)
      .find({ runId, status: { $nin: ["draft", "void"] }, payerId: null })
      .sort({ _id: 1 })
      .batchSize(PIECE)
      .toArray();
    const addressOf = await addressBook({ db, call }, buildingId, issued);
    const letters = issued.filter((invoice) => addressOf(invoice) === undefined);
    if (letters.length === 0)
      throw new NotFoundError("An issued invoice that needs printing");
    const { house, prefix } = await knownSettings({ db, call, now }, buildingId);
    const title = `${prefix} ${period}`;
    const file = await lettersOf(await pack(letters), house.timeZone, title);
    sendFile({ name: `${title}.pdf`, type: "application/pdf", bytes: file.length });
    return Readable.from([file]);
  },
);
