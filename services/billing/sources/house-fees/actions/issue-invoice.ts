/**
 * Issues a single draft invoice. A draft for a recurring fee is rejected if it differs from what its fee plan charges
 * now.
 */
import { implement } from "#shared/domain/implement";
import { issueAll, issuingGroup } from "../../../books/issuing/issue.ts";
import { publishCorrection } from "../../../documents/basics/audit.ts";
import type { InvoiceDoc } from "../../../documents/invoices/model.ts";
import {
  findInvoice,
  findManagedInvoice,
  findSettings,
} from "../../../documents/invoices/repository.ts";
import { viewInvoice } from "../../../documents/invoices/view.ts";
import { checkDrafts } from "../issue-run.ts";
import { loadBuildingContext } from "../load-charging.ts";
import { runs } from "../repository.ts";

export const issueInvoice = implement(
  "billing.issueInvoice",
  async ({ params: { id }, actor, ifMatch, store, call, now }) => {
    const { db } = store;
    const { buildingId, runId } = await findInvoice(db, id, actor);
    const run = runId ? await runs(db).findOne({ _id: runId }) : null;
    const building =
      run && !run.imported && (await loadBuildingContext({ call, db, now }, buildingId));
    return store.inTransaction(
      async (tx) => {
        const draft = await findManagedInvoice(tx, { id, actor, ifMatch });
        if (building) await checkDrafts(tx, run, building.occupancy, id);
        const settings = await findSettings(tx, draft.buildingId);
        const [invoice] = await issueAll(tx, {
          settings,
          kind: draft.kind,
          drafts: [draft],
        });
        publishCorrection(tx, "invoice_issued", draft, {
          amount: draft.total,
          currency: draft.currency,
        });
        return viewInvoice(invoice as InvoiceDoc);
      },
      // A building's invoices share a number counter, so each node runs these transactions one after the other.
      issuingGroup(buildingId),
    );
  },
);
