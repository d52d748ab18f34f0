/** Actions that deliver invoices to payers without a user account, by e-mail or on paper. */
import { implement } from "#shared/domain/implement";
import { readInvoice } from "../../../documents/invoices/repository.ts";
import { loadEmailLookup } from "../addresses.ts";
import { printRuns } from "../print-runs.ts";

export const invoiceAddressee = implement(
  "billing.invoiceAddressee",
  async ({ params, store: { db }, call }) => {
    const document = await readInvoice(db, params.id);
    // The address is looked up by unit. A credit note has no unit, so the invoice that it corrects is used instead.
    const invoice = document?.corrects
      ? await readInvoice(db, document.corrects.id)
      : document;
    if (!invoice) return { addressee: null };
    const { buildingId, buyer, language } = invoice;
    const email = (await loadEmailLookup({ db, call }, buildingId, [invoice]))(invoice);
    return { addressee: email ? { email, name: buyer.name, language } : null };
  },
);

export const printRun = implement("billing.printRun", (context) =>
  printRuns(context, [context.params.id]),
);
