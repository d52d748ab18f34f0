import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type ContentDoc, withStatus } from "../../model.ts";
import { cases, loadContent, saveContent } from "../../repository.ts";
import { closeFlags, saveDecidedCase, saveStatusChange } from "../case-changes.ts";
import { DECISION_OUTCOMES, type Decision, decide, viewCase } from "../moderation.ts";

/**
 * Records a moderator's decision on a case, and applies the decision to the content and its reports. If two moderators
 * decide at once, the second transaction is retried and then fails, because the case is already decided.
 */
export const decideCase = implement(
  "community.decideCase",
  ({ params, actor, ifMatch, store }) => {
    const { id, decision, note } = params;
    return store.inTransaction(async (tx) => {
      const storedCase = await cases(tx).findOne({ _id: id });
      if (!storedCase || !isManagerOf(actor, storedCase.buildingId))
        throw new NotFoundError("The case");
      checkVersion(storedCase, ifMatch);
      const decidedCase = decide(
        storedCase,
        decision,
        { actorId: actor.userId, note },
        tx.now,
      );
      await saveDecidedCase(tx, decidedCase);
      const before = await loadContent(tx, storedCase.contentType, storedCase.contentId);
      if (before) {
        const after = applyDecision(before, decision, tx.now);
        if (after.status === before.status)
          await saveContent(tx, storedCase.contentType, after);
        else
          await saveStatusChange(tx, storedCase.contentType, before, after, actor.userId);
      }
      await closeFlags(tx, storedCase, DECISION_OUTCOMES[decision].flags);
      return viewCase(decidedCase);
    });
  },
);

function applyDecision(doc: ContentDoc, decision: Decision, now: Date): ContentDoc {
  const newStatus = DECISION_OUTCOMES[decision].content;
  const reviewedDoc = {
    ...doc,
    flagScore: 0,
    ...(decision === "approved" && { approvedRevision: doc.revision }),
  };
  return newStatus === doc.status || doc.status === "removed"
    ? reviewedDoc
    : withStatus(reviewedDoc, newStatus, now);
}
