import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { contacts, findManagedBuilding } from "../../repository.ts";
import { dayOf } from "../../residencies/stay.ts";
import { AGAIN_AFTER_MS, awaitedIn, inviteEach } from "../invitations.ts";

/** Maximum number of invitations per call, limited by the transaction's deadline. */
const PORTION = 1_000;

export const inviteAll = implement(
  "residency.inviteAll",
  async ({ params, actor, store }) => {
    const { id, again = false, locale = null } = params;
    const { timeZone } = await findManagedBuilding(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const list = contacts(tx);
      const rested = {
        "invitation.sentAt": { $lte: earlier(tx.now, AGAIN_AFTER_MS) },
      };
      const never = { invitation: { $exists: false } };
      const waiting = {
        ...awaitedIn(id, dayOf(tx.now, timeZone)),
        email: { $ne: null },
        ...(again ? { $or: [never, rested] } : never),
      };
      const some = await list
        .find(waiting, { sort: { _id: 1 }, limit: PORTION })
        .toArray();
      await inviteEach(tx, some, { actorId: actor.userId, locale });
      return { invited: some.length, left: await list.countDocuments(waiting) };
    });
  },
);
