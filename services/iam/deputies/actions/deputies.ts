/** Managers name deputies, change their time and end it. */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { hasRoom } from "#shared/mongo/limits";
import { revise } from "#shared/revise";
import {
  DeputyExistsError,
  DeputyOfDeputyError,
  OwnRoleError,
  SecondFactorMissingError,
} from "../../errors.ts";
import { publishDeputy } from "../../events.ts";
import { checkManages, findKnown } from "../../invitations/staff-invitations.ts";
import { users } from "../../repository.ts";
import { checkPeriod, type DeputyDoc, deputies, viewDeputy } from "../deputy.ts";
import { advance, leaveBuildings } from "../terms.ts";

/** Their time, or in a building that the caller manages. */
const isSeenBy = (actor: Actor, { userId, buildingIds }: DeputyDoc): boolean =>
  userId === actor.userId || buildingIds.some((id) => isManagerOf(actor, id));

/**
 * Deputies can't name others or extend their own time. @throws NotFoundError, OwnRoleError, DeputyOfDeputyError,
 * DeputyExistsError
 */
async function checkNaming(
  tx: Tx<"iam">,
  actor: Actor,
  { _id, userId, buildingIds, from, to }: DeputyDoc,
): Promise<void> {
  for (const id of buildingIds) checkManages(actor, id);
  if (userId === actor.userId) throw new OwnRoleError();
  const all = deputies(tx);
  const there = { buildingIds: { $in: buildingIds } };
  if (await all.findOne({ userId: actor.userId, granted: { $in: buildingIds } }))
    throw new DeputyOfDeputyError();
  const meanwhile = { from: { $lt: to }, to: { $gt: from } };
  const others = { ...there, ...meanwhile, _id: { $ne: _id } };
  const limit = { collection: deputies, per: { userId }, where: others, most: 1 };
  if (!(await hasRoom(tx, limit))) throw new DeputyExistsError();
}

export const nameDeputy = implement(
  "iam.nameDeputy",
  async ({ params, actor, call, store, now, deps }) => {
    const { userId, buildingIds, from, to } = params;
    const deputy: DeputyDoc = {
      _id: newId(),
      userId,
      namedById: actor.userId,
      buildingIds,
      from: from === undefined ? now : new Date(from),
      to: new Date(to),
      version: 1,
      createdAt: now,
      updatedAt: now,
    };
    checkPeriod(deputy, now);
    // Administrators can name any id. Throws NotFoundError if the building does not exist.
    if (isAdmin(actor))
      for (const id of buildingIds) await call("residency.getBuilding", { id });
    return store.inTransaction(async (tx) => {
      await checkNaming(tx, actor, deputy);
      const { displayName, secondFactor } = await findKnown(tx, actor, userId);
      if (deps.managersNeedSecondFactor && !secondFactor?.confirmedAt)
        throw new SecondFactorMissingError();
      await deputies(tx).insertOne(deputy);
      publishDeputy(tx, "created", deputy, actor.userId);
      return viewDeputy(await advance(tx, deps, deputy), displayName);
    });
  },
);

export const listDeputies = implement(
  "iam.listDeputies",
  async ({ params, actor, store: { db } }) => {
    const managed = actor.roles.flatMap(({ role, buildingId }) =>
      role === "manager" ? (buildingId ?? []) : [],
    );
    const seen = {
      $or: [{ userId: actor.userId }, { buildingIds: { $in: managed } }],
    };
    const page = await findPage(
      deputies(db),
      isAdmin(actor) ? {} : seen,
      params,
      (doc) => doc,
    );
    const people = await users(db)
      .find({ _id: { $in: page.items.map(({ userId }) => userId) } })
      .toArray();
    const names = new Map(people.map(({ _id, displayName }) => [_id, displayName]));
    return {
      ...page,
      items: page.items.map((doc) => viewDeputy(doc, names.get(doc.userId) ?? "")),
    };
  },
);

export const getDeputy = implement(
  "iam.getDeputy",
  async ({ params: { id }, actor, store: { db } }) => {
    const deputy = await deputies(db).findOne({ _id: id });
    if (!deputy || !isSeenBy(actor, deputy)) throw new NotFoundError("The deputy");
    const person = await users(db).findOne({ _id: deputy.userId });
    return viewDeputy(deputy, person?.displayName ?? "");
  },
);

export const updateDeputy = implement(
  "iam.updateDeputy",
  ({ params: { id, to }, actor, ifMatch, store, deps }) =>
    store.inTransaction(async (tx) => {
      const all = deputies(tx);
      const old = await all.findOne({ _id: id });
      if (!old || !isSeenBy(actor, old)) throw new NotFoundError("The deputy");
      checkVersion(old, ifMatch);
      const next = revise(old, tx.now, {
        to: new Date(to),
        // The added time rests on the right of whoever grants it.
        ...(new Date(to) > old.to && { namedById: actor.userId }),
      });
      checkPeriod(next, tx.now);
      await checkNaming(tx, actor, next);
      const { _id, ...fields } = next;
      await all.updateOne({ _id }, { $set: fields });
      publishDeputy(tx, "updated", next, actor.userId);
      const { displayName } = await findKnown(tx, actor, old.userId);
      return viewDeputy(await advance(tx, deps, next), displayName);
    }),
);

export const endDeputy = implement(
  "iam.endDeputy",
  ({ params: { id }, actor, store, deps }) =>
    store.inTransaction(async (tx) => {
      const deputy = await deputies(tx).findOne({ _id: id });
      if (!deputy || !isSeenBy(actor, deputy)) throw new NotFoundError("The deputy");
      const ended =
        deputy.userId === actor.userId
          ? deputy.buildingIds
          : deputy.buildingIds.filter((one) => isManagerOf(actor, one));
      await leaveBuildings(tx, deps, deputy, ended, actor.userId);
      return {};
    }),
);
