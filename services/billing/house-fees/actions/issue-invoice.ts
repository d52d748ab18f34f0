/** Issues a single draft. That of a run must still be what its plan says. */
import { implement } from "#shared/domain/implement";
import { publishCorrection } from "../../basics/audit.ts";
import type { InvoiceDoc } from "../../invoices/model.ts";
import { findInvoice, findManaged, findSettings } from "../../invoices/repository.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { issueAll, issuingGroup } from "../../issuing/issue.ts";
import { houseFor } from "../charge.ts";
import { checkDrafts } from "../issue-run.ts";
import { runs } from "../repository.ts";

export const issueInvoice = implement(
  "billing.issueInvoice",
  async ({ params: { id }, actor, ifMatch, store, call, now }) => {
    const { db } = store;
    const { buildingId, runId } = await findInvoice(db, id, actor);
    const run = runId ? await runs(db).findOne({ _id: runId }) : null;
    const house = run && !run.imported && (await houseFor({ call, db, now }, buildingId));
    return store.inTransaction(
      async (tx) => {
        const draft = await findManaged(tx, { id, actor, ifMatch });
        if (house) await checkDrafts(tx, run, house.occupancy, id);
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
      // All invoices of a building contend for its counter.
      issuingGroup(buildingId),
    );
  },
);
