/**
 * Ends the deputies' terms that releases up to 2.0.0 have left to people who were removed, and tells the managers. If a
 * removal is only possible, the managers are asked to check the term. A job does it, because it must ask `residency`.
 */
import { type JobKind, untilDone } from "#backbone";
import { OUTBOX } from "#backbone/operations";
import { WITHOUT_DEADLINE } from "#backbone/support";
import { can } from "#shared/access/rights";
import { isAdmin } from "#shared/actor";
import type { DomainMigration } from "#shared/domain/parts";
import { deputies } from "../deputies/deputy.ts";
import { endTermInBuildings, SYSTEM_ACTOR_ID } from "../deputies/terms.ts";
import { listOwnReasons } from "../deputies/trust.ts";
import { users } from "../repository.ts";

const JOB_KIND = "check-term";

export const scheduleTermChecks: DomainMigration<"iam"> = async (db, _, store) => {
  const terms = await deputies(db).find().toArray();
  if (terms.length === 0) return;
  // Only events tell of a removal from the staff, and the outbox keeps them for a week by default.
  const rows = await db
    .collection<{ body: string; timestamp: Date }>(OUTBOX)
    .find(
      { eventType: "user.role_changed", body: /"change":"revoked"/ },
      WITHOUT_DEADLINE,
    )
    .toArray();
  const removals = rows.map(({ body, timestamp }) => ({
    ...JSON.parse(body).payload,
    timestamp,
  }));
  for (const { _id, userId, createdAt } of terms) {
    const removedFromIds: string[] = removals
      .filter((removal) => removal.userId === userId && removal.timestamp > createdAt)
      .flatMap(({ role, buildingId }) =>
        ["staff", "provider"].includes(role) ? buildingId : [],
      );
    const data = { deputyId: _id, removedFromIds };
    await store.inTransaction((tx) => tx.reschedule({ kind: JOB_KIND, key: _id, data }));
  }
};

export const checkTermJob: JobKind<
  "iam",
  { deputyId: string; removedFromIds: string[] }
> = {
  kind: JOB_KIND,
  async run({ data: { deputyId: _id, removedFromIds } }, { store, call, deps }) {
    const stored = await deputies(store.db).findOne({ _id });
    if (!stored) return async () => {};
    const { userId, createdAt } = stored;
    const revokedIds: string[] = [];
    for (const buildingId of stored.buildingIds) {
      const { at } = await call("residency.revokedAt", { userId, buildingId });
      if (at && new Date(at) > createdAt) revokedIds.push(buildingId);
    }
    return async (tx) => {
      const terms = await deputies(tx).find({ userId }).toArray();
      const term = terms.find((other) => other._id === _id);
      const user = await users(tx).findOne({ _id: userId });
      if (!term || !user) return;
      const ownReasons = listOwnReasons(user, terms);
      // A manager can appoint only somebody with a role or a residency, so a deputy who has neither has lost a role.
      const appointer = await users(tx).findOne({ _id: term.namedById ?? "" });
      const hasLostJob =
        appointer &&
        !isAdmin(appointer) &&
        ownReasons.roles.length + user.residencies.length === 0;
      const endedIds = term.buildingIds.filter(
        (id) =>
          hasLostJob ||
          revokedIds.includes(id) ||
          // Somebody who is on the staff again has the managers' trust back.
          (removedFromIds.includes(id) && !can(ownReasons, "desk", id)),
      );
      for (const buildingId of term.buildingIds) {
        const hasEnded = endedIds.includes(buildingId);
        if (hasEnded || !(term.isQuestioned || can(ownReasons, "visit", buildingId)))
          tx.publish("deputy.questioned", { userId, buildingId, hasEnded });
      }
      await deputies(tx).updateOne({ _id }, { $set: { isQuestioned: true } });
      if (endedIds.length > 0)
        await endTermInBuildings(tx, deps, term, endedIds, SYSTEM_ACTOR_ID);
    };
  },
  ...untilDone,
};
