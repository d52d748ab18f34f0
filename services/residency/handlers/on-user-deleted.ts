import type { HandlersOf } from "#backbone";
import { blankAnswersWith } from "#backbone/support";
import type { ContactDoc } from "../contacts/contacts.ts";
import { endWaysIn } from "../contacts/revoke-admissions.ts";
import { publishUnverified } from "../facts.ts";
import { type CodeDoc, type ResidencyDoc, step } from "../model.ts";
import { CODES, CONTACTS, RESIDENCIES, saveResidency } from "../repository.ts";

export const onUserDeleted = {
  /** Ends the person's residencies, rejects open claims, and erases what a manager has written about them. */
  "user.deleted": async ({ payload }, tx) => {
    const live = { userId: payload.userId, live: { $exists: true } };
    const found = await tx.collection<ResidencyDoc>(RESIDENCIES).find(live).toArray();
    const contacts = tx.collection<ContactDoc>(CONTACTS);
    const listed = await contacts.find({ userId: payload.userId }).toArray();
    await contacts.deleteMany({ userId: payload.userId });
    await blankAnswersWith(
      tx,
      payload.userId,
      listed.flatMap(({ id }) => id ?? []),
    );
    await tx
      .collection<ResidencyDoc>(RESIDENCIES)
      .updateMany({ userId: payload.userId }, { $set: { reason: null } });
    const { userId } = payload;
    await endWaysIn(tx, {
      userId,
      actorId: userId,
      lost: async (all) => [...new Set(all)],
    });
    await tx
      .collection<CodeDoc>(CODES)
      .updateMany({ createdBy: userId }, { $unset: { createdBy: "" } });
    for (const old of found) {
      const to = old.status === "pending" ? "rejected" : "ended";
      const next = step(
        old,
        to,
        { actorId: payload.userId, reason: "The account was deleted." },
        tx.now,
      );
      await saveResidency(tx, next, old);
      await publishUnverified(tx, next, to);
    }
  },
} satisfies HandlersOf<"residency">;
