/** How invoices reach payers without a login: by e-mail, or on paper. */
import { implement } from "#shared/domain/implement";
import { readInvoice } from "../../invoices/repository.ts";
import { addressBook } from "../addresses.ts";
import { printRuns } from "../print-runs.ts";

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

export const printRun = implement("billing.printRun", (context) =>
  printRuns(context, [context.params.id]),
);
