import { implement } from "#shared/domain/implement";
import type { Asking } from "../../invoices/load-settings.ts";
import { checkManages, invoices } from "../../invoices/repository.ts";
import { viewInvoice } from "../../invoices/view.ts";
import { issuingGroup } from "../../issuing/issue.ts";
import { loadByHand } from "../by-hand.ts";
import { houseFor } from "../charge.ts";
import {
  CORRECTED_AT_ONCE,
  type Correction,
  correct,
  correctionsIn,
  storeRunAmount,
} from "../corrections.ts";
import { type NoteAnswers, parseDiscounts } from "../credit-notes.ts";
import { NoteAnswerInvalidError } from "../errors.ts";
import { namesOf } from "../run.ts";
import { viewCorrection } from "../views.ts";

interface Choice extends NoteAnswers {
  id: string;
  unitId?: string;
  runId?: string;
  invoiceIds?: string[];
}

const chosenBy =
  ({ unitId, invoiceIds }: Choice) =>
  ({ invoice }: Correction): boolean =>
    (unitId ?? invoice.unitId) === invoice.unitId &&
    (invoiceIds?.includes(invoice._id) ?? true);

/** @throws NoteAnswerInvalidError */
async function checkAnswers(
  { db }: Asking,
  { id: buildingId, usedNoteIds, keptNoteIds, discounts }: Choice,
): Promise<void> {
  const $or = [
    ...[...new Set(usedNoteIds), ...new Set(keptNoteIds)].map((_id) => ({ _id })),
    ...parseDiscounts({ discounts }).map(([_id, $gte]) => ({ _id, total: { $gte } })),
  ];
  const notes = { $or, buildingId, kind: "credit_note" as const };
  if ($or.length > 0 && (await invoices(db).countDocuments(notes)) < $or.length)
    throw new NoteAnswerInvalidError();
}

/** Rejects `discounts` that leave out a credit note, such as one that was issued after the preview. @throws NoteAnswerInvalidError */
function checkAllAnswered(
  corrections: readonly Correction[],
  answers: NoteAnswers,
): void {
  const answered = new Map(parseDiscounts(answers));
  const notes = corrections.flatMap(({ notes = [] }) => notes);
  if (answers.discounts && notes.some(({ id }) => !answered.has(id)))
    throw new NoteAnswerInvalidError();
}

async function offered(asking: Asking, choice: Choice) {
  await checkAnswers(asking, choice);
  const house = await houseFor(asking, choice.id);
  const all = await correctionsIn(asking.db, choice, house.occupancy);
  const found = all.found.filter(chosenBy(choice));
  const next = found.slice(0, CORRECTED_AT_ONCE);
  const names = await namesOf(
    asking.call,
    next.flatMap(({ recharges }) => recharges),
  );
  const { unpriced } = all;
  const rest = {
    left: found.length - next.length,
    ...(unpriced.length > 0 && { unpriced }),
  };
  const view = viewCorrection(names, await loadByHand(asking.db, choice.id, next));
  return { ...house, names, next, rest, view };
}

export const listFeeCorrections = implement(
  "billing.listFeeCorrections",
  async ({ params, actor, store: { db }, call, now }) => {
    checkManages(actor, params.id);
    const { next, view, rest } = await offered({ db, call, now }, params);
    return { corrections: next.map(view), ...rest };
  },
);

export const correctFees = implement(
  "billing.correctFees",
  async ({ params, actor, store, call, now }) => {
    checkManages(actor, params.id);
    const { next, rest, view, ...house } = await offered(
      { db: store.db, call, now },
      params,
    );
    const invoiceIds = next.map(({ invoice }) => invoice._id);
    return store.inTransaction(async (tx) => {
      // Another request may have corrected some since.
      const still = await correctionsIn(tx, params, house.occupancy);
      const chosen = still.found.filter(chosenBy({ id: params.id, invoiceIds }));
      checkAllAnswered(chosen, params);
      const written = await correct(tx, house, chosen);
      const { id, runId } = params;
      if (runId && !still.unpriced[0] && chosen.length === still.found.length)
        await storeRunAmount(tx, { id, runId });
      return {
        corrections: chosen.map(view),
        ...rest,
        invoices: written.map(viewInvoice),
      };
    }, issuingGroup(params.id));
  },
);
