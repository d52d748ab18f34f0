/**
 * Actions for deputies, who have a manager's role for a limited term: appoint a deputy, list the terms, change a term,
 * and end it.
 */

import type { Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import { loadRetiredIds } from "#shared/directory/retired-buildings";
import { BuildingRetiredError } from "#shared/domain/errors";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { canAddWithinLimit } from "#shared/mongo/limits";
import { revise } from "#shared/revise";
import {
  DeputyExistsError,
  DeputyOfDeputyError,
  OwnRoleError,
  SecondFactorMissingError,
} from "../../errors.ts";
import { publishDeputy } from "../../events.ts";
import { checkManages, loadManagedUser } from "../../invitations/staff-invitations.ts";
import { users } from "../../repository.ts";
import { checkPeriod, type DeputyDoc, deputies, viewDeputy } from "../deputy.ts";
import { advanceTerm, endTermInBuildings } from "../terms.ts";

/** Returns true if the actor is the deputy, or manages one of the deputy's buildings. */
const canSeeDeputy = (actor: Actor, { userId, buildingIds }: DeputyDoc): boolean =>
  userId === actor.userId || buildingIds.some((id) => isManagerOf(actor, id));

/**
 * Checks that the actor may create or change this term of a deputy (a temporary manager). The actor must be a permanent
 * manager of all the term's buildings. Nobody can appoint themselves, and a user's terms in one building must not
 * overlap.
 * @throws NotFoundError, OwnRoleError, DeputyOfDeputyError, DeputyExistsError, BuildingRetiredError
 */
async function checkCanAppoint(
  tx: Tx<"iam">,
  actor: Actor,
  { _id, userId, buildingIds, from, to }: DeputyDoc,
): Promise<void> {
  for (const id of buildingIds) checkManages(actor, id);
  // This service's own list decides too, because the shared check lets a write through while residency is down.
  if ((await loadRetiredIds(tx)).some((id) => buildingIds.includes(id)))
    throw new BuildingRetiredError();
  if (userId === actor.userId) throw new OwnRoleError();
  const collection = deputies(tx);
  const inSameBuildings = { buildingIds: { $in: buildingIds } };
  if (await collection.findOne({ userId: actor.userId, granted: { $in: buildingIds } }))
    throw new DeputyOfDeputyError();
  const overlapsInTime = { from: { $lt: to }, to: { $gt: from } };
  const conflictingTerms = { ...inSameBuildings, ...overlapsInTime, _id: { $ne: _id } };
  const limit = {
    collection: deputies,
    per: { userId },
    where: conflictingTerms,
    most: 1,
  };
  if (!(await canAddWithinLimit(tx, limit))) throw new DeputyExistsError();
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
    // An administrator passes the permission check for any building id, so check that the buildings exist. The call
    // throws NotFoundError otherwise.
    if (isAdmin(actor))
      for (const id of buildingIds) await call("residency.getBuilding", { id });
    return store.inTransaction(async (tx) => {
      await checkCanAppoint(tx, actor, deputy);
      const { displayName, secondFactor } = await loadManagedUser(tx, actor, userId);
      if (deps.managersNeedSecondFactor && !secondFactor?.confirmedAt)
        throw new SecondFactorMissingError();
      await deputies(tx).insertOne(deputy);
      publishDeputy(tx, "created", deputy, actor.userId);
      return viewDeputy(await advanceTerm(tx, deps, deputy), displayName);
    });
  },
);

export const listDeputies = implement(
  "iam.listDeputies",
  async ({ params, actor, store: { db } }) => {
    const managedBuildingIds = actor.roles.flatMap(({ role, buildingId }) =>
      role === "manager" ? (buildingId ?? []) : [],
    );
    const visibleFilter = {
      $or: [{ userId: actor.userId }, { buildingIds: { $in: managedBuildingIds } }],
    };
    const page = await findPage(
      deputies(db),
      isAdmin(actor) ? {} : visibleFilter,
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
    if (!deputy || !canSeeDeputy(actor, deputy)) throw new NotFoundError("The deputy");
    const person = await users(db).findOne({ _id: deputy.userId });
    return viewDeputy(deputy, person?.displayName ?? "");
  },
);

export const updateDeputy = implement(
  "iam.updateDeputy",
  ({ params: { id, to }, actor, ifMatch, store, deps }) =>
    store.inTransaction(async (tx) => {
      const collection = deputies(tx);
      const current = await collection.findOne({ _id: id });
      if (!current || !canSeeDeputy(actor, current))
        throw new NotFoundError("The deputy");
      checkVersion(current, ifMatch);
      const updated = revise(current, tx.now, {
        to: new Date(to),
        // Whoever extends the deputy's term is recorded as the appointer (`namedById`). This matters because a term
        // ends early if its appointer stops managing the building.
        ...(new Date(to) > current.to && { namedById: actor.userId }),
      });
      checkPeriod(updated, tx.now);
      await checkCanAppoint(tx, actor, updated);
      const { _id, ...fields } = updated;
      await collection.updateOne({ _id }, { $set: fields });
      publishDeputy(tx, "updated", updated, actor.userId);
      const { displayName } = await loadManagedUser(tx, actor, current.userId);
      return viewDeputy(await advanceTerm(tx, deps, updated), displayName);
    }),
);

export const endDeputy = implement(
  "iam.endDeputy",
  ({ params: { id }, actor, store, deps }) =>
    store.inTransaction(async (tx) => {
      const deputy = await deputies(tx).findOne({ _id: id });
      if (!deputy || !canSeeDeputy(actor, deputy)) throw new NotFoundError("The deputy");
      const buildingsToLeave =
        deputy.userId === actor.userId
          ? deputy.buildingIds
          : deputy.buildingIds.filter((buildingId) => isManagerOf(actor, buildingId));
      await endTermInBuildings(tx, deps, deputy, buildingsToLeave, actor.userId);
      return {};
    }),
);
