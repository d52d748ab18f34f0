/** Writes the corrections of wrong fee invoices, and the manager's answers about credit notes. */
import type { Tx } from "#backbone";
import { issueAll } from "../../books/issuing/issue.ts";
import { issueCredits } from "../../books/issuing/issue-credit.ts";
import { suspendWriteOffs } from "../../books/payers/write-off.ts";
import { type InvoiceDoc, toDiscardedDraft } from "../../documents/invoices/model.ts";
import { invoiceWords } from "../../documents/invoices/pdf/words.ts";
import { invoices, saveInvoice } from "../../documents/invoices/repository.ts";
import type { Correction } from "./corrections.ts";
import { GUESS_FIELDS } from "./earlier-invoices.ts";
import type { RunInvoices } from "./note-questions.ts";
import { plans, type RunDoc, runs } from "./repository.ts";
import { type BillingContext, buildDrafts, reviseRun } from "./run.ts";

/**
 * Applies the corrections. A wrong draft is replaced by new drafts. A wrong invoice is cancelled with a credit note and
 * replaced by new invoices. The ledger records these on the day of the wrong invoice, or on the first open day if that
 * day is closed.
 * @returns the credit notes, and the new invoices and drafts
 */
export async function applyCorrections(
  tx: Tx<"billing">,
  billing: BillingContext,
  corrections: readonly Correction[],
): Promise<InvoiceDoc[]> {
  const revisedRuns = new Map<string, RunDoc>();
  const newDocuments: InvoiceDoc[] = [];
  for (const answer of new Set(corrections.flatMap(({ answered = [] }) => answered)))
    await saveAnswer(tx, answer);
  const replacements = corrections.filter(({ isUnchanged }) => !isUnchanged);
  for (const { invoice, grant, recharges, plan, run: originalRun } of replacements) {
    const wrongInvoice = (await invoices(tx).findOne({ _id: invoice._id })) as InvoiceDoc;
    const isDraft = wrongInvoice.status === "draft";
    const run = await reviseRun(
      tx,
      {
        ...(revisedRuns.get(originalRun._id) ?? originalRun),
        ...(!isDraft && { hasReplaced: true }),
      },
      isDraft,
    );
    revisedRuns.set(run._id, run);
    const chargingContext = { ...billing, plan, period: run.period };
    const charges = recharges.map((charge) =>
      isDraft ? charge : { ...charge, replaces: invoice },
    );
    const drafts = buildDrafts(chargingContext, charges, tx.now, run.version).map(
      (draft) => ({
        ...draft,
        runId: run._id,
      }),
    );
    newDocuments.push(
      ...(isDraft
        ? await replaceDraft(tx, wrongInvoice, drafts)
        : await replaceInvoice(tx, { ...wrongInvoice, ...grant }, drafts, billing)),
    );
  }
  return newDocuments;
}

/**
 * Stores the fee plan's current amount on a run (one period's batch of invoices) after all its invoices were corrected.
 * Later corrections then know that the plan's older amounts don't apply to this period.
 */
export async function storeRunAmount(
  tx: Tx<"billing">,
  { id: buildingId, runId }: { id: string; runId: string },
): Promise<void> {
  const run = await runs(tx).findOne({ _id: runId, buildingId });
  const plan = run && (await plans(tx).findOne({ _id: run.planId }));
  if (plan) await runs(tx).updateOne({ _id: runId }, { $set: { amount: plan.amount } });
}

async function saveAnswer(
  tx: Tx<"billing">,
  { activeInvoices, replacedInvoices }: RunInvoices,
): Promise<void> {
  for (const { _id, confirmedNotes } of [...activeInvoices, ...replacedInvoices])
    if (confirmedNotes)
      await invoices(tx).updateOne({ _id }, { $set: { confirmedNotes } });
  for (const { _id, granted } of replacedInvoices)
    await invoices(tx).updateOne(
      { _id },
      {
        $set: { granted, isDiscountConfirmed: true },
        $unset: GUESS_FIELDS,
      },
    );
}

async function replaceDraft(
  tx: Tx<"billing">,
  wrongDraft: InvoiceDoc,
  drafts: InvoiceDoc[],
): Promise<InvoiceDoc[]> {
  await saveInvoice(tx, toDiscardedDraft(wrongDraft, tx.now));
  if (drafts.length > 0) await invoices(tx).insertMany(drafts);
  return drafts;
}

async function cancelInvoice(
  tx: Tx<"billing">,
  wrongInvoice: InvoiceDoc,
): Promise<InvoiceDoc[]> {
  const reason = invoiceWords(wrongInvoice.language).otherDays({
    fee: wrongInvoice.lines[0]?.text ?? "",
  });
  await suspendWriteOffs(tx, wrongInvoice);
  await invoices(tx).updateOne(
    { _id: wrongInvoice._id },
    {
      $set: {
        granted: wrongInvoice.granted ?? 0,
        ...(wrongInvoice.isDiscountConfirmed && { isDiscountConfirmed: true }),
      },
    },
  );
  return issueCredits(tx, [wrongInvoice], { reason, isMistake: true });
}

async function replaceInvoice(
  tx: Tx<"billing">,
  wrongInvoice: InvoiceDoc,
  drafts: InvoiceDoc[],
  { settings }: BillingContext,
): Promise<InvoiceDoc[]> {
  const notes =
    wrongInvoice.status === "void" ? [] : await cancelInvoice(tx, wrongInvoice);
  if (drafts.length === 0) return notes;
  return [...notes, ...(await issueAll(tx, { settings, kind: "invoice", drafts }))];
}
