import { implement } from "#shared/domain/implement";
import type { LoadContext } from "../../invoices/load-settings.ts";
import { checkManages, invoices } from "../../invoices/repository.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { issuingGroup } from "../../issuing/issue.ts";
import { applyCorrections, storeRunAmount } from "../apply-corrections.ts";
import {
  type Correction,
  findCorrections,
  MAX_CORRECTIONS_PER_REQUEST,
} from "../corrections.ts";
import { NoteAnswerInvalidError } from "../errors.ts";
import { loadBuildingContext } from "../load-charging.ts";
import { loadManualInvoices } from "../manual-invoices.ts";
import { parseDiscounts } from "../note-questions.ts";
import { loadPayerNames } from "../run.ts";
import { viewCorrection } from "../views.ts";

interface CorrectionParams {
  id: string;
  unitId?: string;
  runId?: string;
  invoiceIds?: string[];
  discounts?: string[];
}

const buildCorrectionFilter =
  ({ unitId, invoiceIds }: CorrectionParams) =>
  ({ invoice }: Correction): boolean =>
    (unitId ?? invoice.unitId) === invoice.unitId &&
    (invoiceIds?.includes(invoice._id) ?? true);

/**
 * Checks that the request names only credit notes of this building, and that no discount exceeds its note's amount.
 * @throws NoteAnswerInvalidError
 */
async function checkNoteAnswers(
  { db }: LoadContext,
  { id: buildingId, discounts }: CorrectionParams,
): Promise<void> {
  const $or = parseDiscounts(discounts).map(([_id, $gte]) => ({ _id, total: { $gte } }));
  const noteFilter = { $or, buildingId, kind: "credit_note" as const };
  if ($or.length > 0 && (await invoices(db).countDocuments(noteFilter)) < $or.length)
    throw new NoteAnswerInvalidError([]);
}

/**
 * Loads the next batch of corrections for wrong fee invoices, and the data that is needed to show them in the response.
 */
async function loadProposedCorrections(context: LoadContext, params: CorrectionParams) {
  await checkNoteAnswers(context, params);
  const building = await loadBuildingContext(context, params.id);
  const checkResult = await findCorrections(context.db, params, building.occupancy);
  const matches = checkResult.corrections.filter(buildCorrectionFilter(params));
  const batch = matches.slice(0, MAX_CORRECTIONS_PER_REQUEST);
  const names = await loadPayerNames(
    context.call,
    batch.flatMap(({ recharges }) => recharges),
  );
  const { unpriced } = checkResult;
  const summary = {
    left: matches.length - batch.length,
    ...(unpriced.length > 0 && { unpriced }),
  };
  const view = viewCorrection(
    names,
    await loadManualInvoices(context.db, params.id, batch),
  );
  return { ...building, names, batch, summary, view };
}

export const listFeeCorrections = implement(
  "billing.listFeeCorrections",
  async ({ params, actor, store: { db }, call, now }) => {
    checkManages(actor, params.id);
    const { batch, view, summary } = await loadProposedCorrections(
      { db, call, now },
      params,
    );
    return { corrections: batch.map(view), ...summary };
  },
);

export const correctFees = implement(
  "billing.correctFees",
  async ({ params, actor, store, call, now }) => {
    checkManages(actor, params.id);
    const { batch, summary, view, ...building } = await loadProposedCorrections(
      { db: store.db, call, now },
      params,
    );
    const invoiceIds = batch.map(({ invoice }) => invoice._id);
    return store.inTransaction(async (tx) => {
      // Looks for the wrong invoices again, because another request may have corrected some of them in the meantime.
      const currentResult = await findCorrections(tx, params, building.occupancy);
      const corrections = currentResult.corrections.filter(
        buildCorrectionFilter({ id: params.id, invoiceIds }),
      );
      const openNotes = new Set(corrections.flatMap(({ openNotes = [] }) => openNotes));
      if (openNotes.size > 0) throw new NoteAnswerInvalidError([...openNotes]);
      const newDocuments = await applyCorrections(tx, building, corrections);
      const { id, runId } = params;
      if (
        runId &&
        !currentResult.unpriced[0] &&
        corrections.length === currentResult.corrections.length
      )
        await storeRunAmount(tx, { id, runId });
      return {
        corrections: corrections.map(view),
        ...summary,
        invoices: newDocuments.map(viewInvoice),
      };
    }, issuingGroup(params.id));
  },
);
