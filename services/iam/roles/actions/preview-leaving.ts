/** Computes the reasons that people would keep after a leaving, without changing anything. */
import type { Db } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, isAdmin, isManagerOf, type RoleGrant } from "#shared/actor";
import type { ParamsOf } from "#shared/contract";
import { implement } from "#shared/domain/implement";
import { type DeputyDoc, deputies } from "../../deputies/deputy.ts";
import { listOwnReasons, listUntrustedBuildings } from "../../deputies/trust.ts";
import { mayInvite, staffInvitations } from "../../invitations/staff-invitations.ts";
import { listMemberships, type UserDoc } from "../../model.ts";
import { users } from "../../repository.ts";

type Leaving = ParamsOf<"iam.previewLeaving">;

async function findUserIds(db: Db, leaving: Leaving): Promise<string[]> {
  const { userIds, buildingId = "", roles, deputyId, isEverybody } = leaving;
  if (deputyId) return deputies(db).distinct("userId", { _id: deputyId });
  if (!isEverybody) return userIds;
  const workers = { roles: { $elemMatch: { buildingId, role: { $in: roles } } } };
  return [
    ...userIds,
    ...(await users(db).distinct("_id", workers)),
    ...(await deputies(db).distinct("userId", { buildingIds: buildingId })),
  ];
}

/** Returns what a person keeps, and their terms, each reduced to the buildings in which it ends. */
function applyLeaving(user: UserDoc, terms: DeputyDoc[], leaving: Leaving, actor: Actor) {
  const { buildingId = null, deputyId } = leaving;
  const isLost = (grant: RoleGrant): boolean =>
    leaving.roles.includes(grant.role) &&
    grant.buildingId === (buildingId ?? grant.buildingId);
  const after = {
    roles: user.roles.filter((grant) => !isLost(grant)),
    residencies: user.residencies.filter(
      ({ unitId }) => !leaving.unitIds.includes(unitId),
    ),
  };
  const losesTrust =
    leaving.terms === "lose_trust" || listOwnReasons(user, terms).roles.some(isLost);
  const listEnding = (term: DeputyDoc): string[] => {
    if (deputyId)
      return term.buildingIds.filter(
        (id) =>
          term._id === deputyId && (actor.userId === user._id || isManagerOf(actor, id)),
      );
    return [
      ...term.buildingIds.filter(
        (id) => leaving.terms === "end" && id === (buildingId ?? id),
      ),
      ...(losesTrust
        ? listUntrustedBuildings(term, listOwnReasons(after, terms), buildingId)
        : []),
    ];
  };
  const endingTerms = terms.map((term) => {
    const buildingIds = listEnding(term);
    return {
      ...term,
      buildingIds,
      granted: buildingIds.filter((id) => term.granted?.includes(id)),
    };
  });
  const { roles } = listOwnReasons(after, endingTerms);
  return { roles, memberships: listMemberships(after), endingTerms };
}

export const previewLeaving = implement(
  "iam.previewLeaving",
  async ({ params, actor, store: { db } }) => {
    const $in = await findUserIds(db, params);
    const [userDocs, allTerms, invitations] = await Promise.all([
      users(db).find({ _id: { $in } }).toArray(),
      deputies(db)
        .find({ $or: [{ userId: { $in } }, { namedById: { $in } }] })
        .toArray(),
      staffInvitations(db)
        .find({ invitedBy: { $in }, isLapsed: { $ne: true } })
        .toArray(),
    ]);
    const people = userDocs.map((user) => {
      const { _id: userId } = user;
      const terms = allTerms.filter((term) => term.userId === userId);
      const { endingTerms, ...reasons } = applyLeaving(user, terms, params, actor);
      const describeTerms = (kind: "term" | "named_deputy", docs: DeputyDoc[]) =>
        docs.flatMap(({ _id: id, buildingIds, to }) =>
          buildingIds.map((buildingId) => ({
            kind,
            id,
            buildingId,
            at: to.toISOString(),
            ends:
              kind === "term"
                ? endingTerms.some(
                    (term) => term._id === id && term.buildingIds.includes(buildingId),
                  )
                : !isManagerOf(reasons, buildingId),
          })),
        );
      const items = [
        ...listOwnReasons(user, terms).roles.flatMap((grant) =>
          grant.buildingId
            ? {
                kind: "role" as const,
                id: userId,
                buildingId: grant.buildingId,
                title: grant.role,
                ends: !reasons.roles.includes(grant),
              }
            : [],
        ),
        ...describeTerms("term", terms),
        ...describeTerms(
          "named_deputy",
          allTerms.filter((term) => term.namedById === userId),
        ),
        ...invitations
          .filter(({ invitedBy }) => invitedBy === userId)
          .map((invitation) => ({
            kind: "invitation" as const,
            id: invitation._id,
            buildingId: invitation.buildingId,
            ends: !mayInvite(reasons, invitation),
          })),
      ];
      return { userId, ...reasons, items };
    });
    const items = people.flatMap((person) => person.items);
    // A manager can't look at a stranger by naming them for a removal.
    const isDismissal =
      params.deputyId || (params.roles.length > 0 && !params.isEverybody);
    const isKnown = isAdmin(actor) ? people.length > 0 : items.some(({ ends }) => ends);
    if (isDismissal && !isKnown) throw new NotFoundError("The person");
    return { people, items };
  },
);
