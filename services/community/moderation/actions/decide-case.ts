import type { Tx } from "#backbone";
import { checkVersion, NotFoundError } from "#backbone/basics";
import { type Actor, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { revise } from "#shared/revise";
import { CaseNotUndoableError } from "../../errors.ts";
import { type ContentDoc, withStatus } from "../../model.ts";
import { cases, flags, loadContent, saveContent } from "../../repository.ts";
import { closeFlags, saveDecidedCase, saveStatusChange } from "../case-changes.ts";
import {
  type CaseDoc,
  DECISION_OUTCOMES,
  type Decision,
  decide,
  viewCase,
} from "../moderation.ts";

async function loadCase(
  tx: Tx<"community">,
  id: string,
  actor: Actor,
  ifMatch: number | undefined,
): Promise<CaseDoc> {
  const storedCase = await cases(tx).findOne({ _id: id });
  if (!storedCase || !isManagerOf(actor, storedCase.buildingId))
    throw new NotFoundError("The case");
  checkVersion(storedCase, ifMatch);
  return storedCase;
}

/**
 * Records a moderator's decision on a case, and applies the decision to the content and its reports. If two moderators
 * decide at once, the second transaction is retried and then fails, because the case is already decided.
 */
export const decideCase = implement(
  "community.decideCase",
  ({ params, actor, ifMatch, store }) => {
    const { id, decision, note, noteForAuthor } = params;
    return store.inTransaction(async (tx) => {
      const storedCase = await loadCase(tx, id, actor, ifMatch);
      const { contentType, contentId } = storedCase;
      const before = await loadContent(tx, contentType, contentId);
      const authorId = before?.authorId;
      const decidedCase = {
        ...decide(storedCase, decision, { actorId: actor.userId, note }, tx.now),
        ...(noteForAuthor && authorId && { noteForAuthor, authorId }),
      };
      await saveDecidedCase(tx, decidedCase);
      if (before) {
        const after = applyDecision(before, decision, tx.now);
        // The author is told of a rejection even if the text was hidden while it waited for the decision.
        if (after.status === before.status && after.status !== "hidden")
          await saveContent(tx, contentType, after);
        else
          await saveStatusChange(
            tx,
            contentType,
            before,
            after,
            actor.userId,
            decidedCase.noteForAuthor,
          );
      }
      await closeFlags(tx, storedCase, DECISION_OUTCOMES[decision].flags);
      return viewCase(decidedCase);
    });
  },
);

export const undoRejection = implement(
  "community.undoRejection",
  ({ params: { id }, actor, ifMatch, store }) =>
    store.inTransaction(async (tx) => {
      const storedCase = await loadCase(tx, id, actor, ifMatch);
      const { contentType, contentId, status, updatedAt } = storedCase;
      const before = await loadContent(tx, contentType, contentId);
      const newerCase = await cases(tx).findOne({ contentId, _id: { $gt: id } });
      if (status !== "rejected" || before?.status !== "hidden" || newerCase)
        throw new CaseNotUndoableError();
      const approvedCase = revise(storedCase, tx.now, {
        status: "approved",
        decidedBy: actor.userId,
      });
      await saveDecidedCase(tx, approvedCase);
      await saveStatusChange(
        tx,
        contentType,
        before,
        applyDecision(before, "approved", tx.now),
        actor.userId,
      );
      // The reports that the rejection has upheld were changed at the same time as the case.
      await flags(tx).updateMany(
        { contentId, status: "upheld", updatedAt },
        { $set: { status: "dismissed", updatedAt: tx.now }, $inc: { version: 1 } },
      );
      return viewCase(approvedCase);
    }),
);

function applyDecision(doc: ContentDoc, decision: Decision, now: Date): ContentDoc {
  const newStatus = DECISION_OUTCOMES[decision].content;
  const reviewedDoc = {
    ...doc,
    flagScore: 0,
    ...(decision === "approved" && { approvedRevision: doc.revision }),
  };
  if (newStatus !== doc.status && doc.status !== "removed")
    return withStatus(reviewedDoc, newStatus, now);
  return doc.status === "hidden" ? revise(reviewedDoc, now) : reviewedDoc;
}
