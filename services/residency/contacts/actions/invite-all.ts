import { earlier } from "#backbone/basics";
import { implement } from "#shared/domain/implement";
import { contacts, findManagedBuilding } from "../../repository.ts";
import { toLocalDay } from "../../residencies/stay.ts";
import {
  BULK_INVITABLE_FILTER,
  buildNotJoinedFilter,
  inviteEach,
  MIN_RESEND_INTERVAL_MS,
} from "../invitations.ts";

/** Limits the size of one call, so that its transaction finishes before the transaction's deadline. */
const MAX_INVITATIONS_PER_CALL = 1_000;

export const inviteAll = implement(
  "residency.inviteAll",
  async ({ params, actor, store }) => {
    const { id, again: includeInvited = false, locale = null } = params;
    const { timeZone } = await findManagedBuilding(store.db, id, actor);
    return store.inTransaction(async (tx) => {
      const collection = contacts(tx);
      const invitedLongEnoughAgo = {
        "invitation.sentAt": { $lte: earlier(tx.now, MIN_RESEND_INTERVAL_MS) },
      };
      const neverInvited = { invitation: { $exists: false } };
      const invitableFilter = {
        ...buildNotJoinedFilter(id, toLocalDay(tx.now, timeZone)),
        ...BULK_INVITABLE_FILTER,
        ...(includeInvited
          ? { $or: [neverInvited, invitedLongEnoughAgo] }
          : neverInvited),
      };
      const batch = await collection
        .find(invitableFilter, { sort: { _id: 1 }, limit: MAX_INVITATIONS_PER_CALL })
        .toArray();
      await inviteEach(tx, batch, { actorId: actor.userId, locale });
      return {
        invited: batch.length,
        left: await collection.countDocuments(invitableFilter),
      };
    });
  },
);
