import { implement } from "#shared/domain/implement";
import type { DbOrTx } from "#shared/mongo/collection";
import { issuingGroup } from "../../../books/issuing/issue.ts";
import type { LoadContext } from "../../../documents/invoices/load-settings.ts";
import { checkManages, invoices } from "../../../documents/invoices/repository.ts";
import { viewInvoice } from "../../../documents/invoices/view.ts";
import { applyCorrections, storeRunAmount } from "../apply-corrections.ts";
import {
  findCorrections,
  loadNewestRuns,
  MAX_CORRECTIONS_PER_REQUEST,
} from "../corrections.ts";
import { NoteAnswerInvalidError } from "../errors.ts";
import { loadBuildingContext } from "../load-charging.ts";
import { loadManualInvoices } from "../manual-invoices.ts";
import { parseDiscounts } from "../note-questions.ts";
import type { RunDoc } from "../repository.ts";
import { loadPayerNames } from "../run.ts";
import type { Occupancy } from "../units.ts";
import { viewCorrection } from "../views.ts";

interface CorrectionParams {
  id: string;
  unitId?: string;
  runId?: string;
  invoiceIds?: string[];
  discounts?: string[];
}

/**
 * Finds the corrections that a request selects. It reads only the runs and units that these can belong to.
 * @returns the corrections, and whether they are all that the checked invoices need
 */
async function findSelectedCorrections(
  source: DbOrTx,
  params: CorrectionParams,
  occupancy: Occupancy,
) {
  const { id: buildingId, unitId, runId, invoiceIds } = params;
  const selectedInvoices =
    invoiceIds &&
    (await invoices(source)
      .find({ _id: { $in: invoiceIds } }, { projection: { runId: 1, unitId: 1 } })
      .toArray());
  const runIds = runId ? [runId] : selectedInvoices?.flatMap(({ runId }) => runId ?? []);
  const listUnitIds = ({ _id }: RunDoc): string[] | undefined =>
    unitId
      ? [unitId]
      : selectedInvoices?.flatMap(({ runId, unitId }) => (runId === _id && unitId) || []);
  // A requested run is checked completely, because its amount is stored once all its invoices are right.
  const scopes = (await loadNewestRuns(source, buildingId, runIds)).map((scope) =>
    runId ? scope : { ...scope, unitIds: listUnitIds(scope.run) },
  );
  const found = await findCorrections(source, scopes, occupancy, params);
  const { unpriced } = found;
  const corrections = found.corrections.filter(
    ({ invoice }) =>
      (unitId ?? invoice.unitId) === invoice.unitId &&
      (invoiceIds?.includes(invoice._id) ?? true),
  );
  const isComplete = !unpriced[0] && corrections.length === found.corrections.length;
  return { corrections, unpriced, isComplete };
}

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
  const { corrections: matches, unpriced } = await findSelectedCorrections(
    context.db,
    params,
    building.occupancy,
  );
  const batch = matches.slice(0, MAX_CORRECTIONS_PER_REQUEST);
  const names = await loadPayerNames(
    context.call,
    batch.flatMap(({ recharges }) => recharges),
  );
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
      const { corrections, isComplete } = await findSelectedCorrections(
        tx,
        { ...params, invoiceIds },
        building.occupancy,
      );
      const openNotes = new Set(corrections.flatMap(({ openNotes = [] }) => openNotes));
      if (openNotes.size > 0) throw new NoteAnswerInvalidError([...openNotes]);
      const newDocuments = await applyCorrections(tx, building, corrections);
      const { id, runId } = params;
      if (runId && isComplete) await storeRunAmount(tx, { id, runId });
      return {
        corrections: corrections.map(view),
        ...summary,
        invoices: newDocuments.map(viewInvoice),
      };
    }, issuingGroup(params.id));
  },
);
