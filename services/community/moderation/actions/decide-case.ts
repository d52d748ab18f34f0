import { checkVersion, NotFoundError } from "#backbone/basics";
import { isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { type ContentDoc, step } from "../../model.ts";
import { cases, loadContent, saveContent } from "../../repository.ts";
import { type Decision, decide, OUTCOMES, viewCase } from "../moderation.ts";
import { closeFlags, saveDecided, saveStep } from "../steps.ts";

/** If two decisions are made at once, the second transaction starts again and finds the case decided. */
export const decideCase = implement(
  "community.decideCase",
  ({ params, actor, ifMatch, store }) => {
    const { id, decision, note } = params;
    return store.inTransaction(async (tx) => {
      const old = await cases(tx).findOne({ _id: id });
      if (!old || !isManagerOf(actor, old.buildingId))
        throw new NotFoundError("The case");
      checkVersion(old, ifMatch);
      const decided = decide(old, decision, { actorId: actor.userId, note }, tx.now);
      await saveDecided(tx, decided);
      const before = await loadContent(tx, old.contentType, old.contentId);
      if (before) {
        const after = judged(before, decision, tx.now);
        if (after.status === before.status) await saveContent(tx, old.contentType, after);
        else await saveStep(tx, old.contentType, before, after, actor.userId);
      }
      await closeFlags(tx, old, OUTCOMES[decision].flags);
      return viewCase(decided);
    });
  },
);

function judged(doc: ContentDoc, decision: Decision, now: Date): ContentDoc {
  const to = OUTCOMES[decision].content;
  const settled = {
    ...doc,
    flagScore: 0,
    ...(decision === "approved" && { approvedRevision: doc.revision }),
  };
  return to === doc.status || doc.status === "removed" ? settled : step(settled, to, now);
}
