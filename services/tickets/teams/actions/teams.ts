import type { Filter } from "mongodb";
import type { Call, Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { isDuplicateKey } from "#backbone/support";
import { type Actor, isManagerOf, isStaffOf } from "#shared/actor";
import { saveName } from "#shared/directory/name-handlers";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { revise } from "#shared/revise";
import { CategoryTakenError, MemberNotStaffError } from "../../errors.ts";
import { isAssignable } from "../../works-for.ts";
import type { MemberParams } from "../schemas.ts";
import { type Member, type TeamDoc, teams, viewTeam } from "../team.ts";

/**
 * Converts the requested members to their stored form. A user who is listed twice is kept once.
 * @throws MemberNotStaffError if a member does not belong to the building's staff
 */
async function validateMembers(
  call: Call,
  buildingId: string,
  requestedMembers: readonly MemberParams[],
): Promise<Member[]> {
  const staffFlags = await Promise.all(
    requestedMembers.map(({ userId }) => isAssignable(call, userId, buildingId)),
  );
  const nonStaffIndexes = staffFlags.flatMap((isStaff, index) =>
    isStaff ? [] : [index],
  );
  if (nonStaffIndexes.length > 0) throw new MemberNotStaffError(nonStaffIndexes);
  const members = requestedMembers.map(({ userId, awayUntil }) => ({
    userId,
    awayUntil: awayUntil ? new Date(awayUntil) : null,
  }));
  return [...new Map(members.map((member) => [member.userId, member])).values()];
}

/**
 * Inserts or updates a team.
 * @throws CategoryTakenError if another team of the building is responsible for one of its categories
 */
async function saveTeam(tx: Tx<"tickets">, team: TeamDoc): Promise<void> {
  const { _id, ...fields } = team;
  try {
    await teams(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
  } catch (error) {
    throw isDuplicateKey(error) ? new CategoryTakenError() : error;
  }
  await saveName(tx, team);
}

const collectMemberIds = (teamDocs: readonly Pick<TeamDoc, "members">[]) => ({
  people: teamDocs.flatMap(({ members }) => members.map(({ userId }) => userId)),
});

export const createTeam = implement("tickets.createTeam", async (context) => {
  const { params, actor, call, store, now } = context;
  const { id: buildingId, name, categories = [], assigns: autoAssigns = false } = params;
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
  const members = await validateMembers(call, buildingId, params.members ?? []);
  const versionFields = { version: 1, createdAt: now, updatedAt: now };
  const team: TeamDoc = {
    _id: newId(),
    buildingId,
    name,
    categories,
    members,
    assigns: autoAssigns,
    given: 0,
    ...versionFields,
  };
  const names = await loadNames(context, collectMemberIds([team]));
  return store.inTransaction(async (tx) => {
    await saveTeam(tx, team);
    return viewTeam(team, names);
  });
});

export const listTeams = implement("tickets.listTeams", async (context) => {
  const { params, actor, store } = context;
  if (!isStaffOf(actor, params.id)) throw new NotFoundError("The building");
  const page = await findPage(
    teams(store.db),
    { buildingId: params.id },
    params,
    identity<TeamDoc>,
  );
  const names = await loadNames(context, collectMemberIds(page.items));
  return mapPage(page, (team) => viewTeam(team, names));
});

/**
 * Loads a team of a building that the actor manages.
 * @throws NotFoundError for any other team
 */
async function loadManagedTeam(
  collection: { findOne(filter: Filter<TeamDoc>): Promise<TeamDoc | null> },
  _id: string,
  actor: Actor,
): Promise<TeamDoc> {
  const team = await collection.findOne({ _id });
  if (!team || !isManagerOf(actor, team.buildingId)) throw new NotFoundError("The team");
  return team;
}

export const updateTeam = implement("tickets.updateTeam", async (context) => {
  const { params, actor, call, ifMatch, store } = context;
  const { id, members: requestedMembers, ...fields } = params;
  const currentTeam = await loadManagedTeam(teams(store.db), id, actor);
  const changes = {
    ...fields,
    ...(requestedMembers && {
      members: await validateMembers(call, currentTeam.buildingId, requestedMembers),
    }),
  };
  const names = await loadNames(
    context,
    collectMemberIds([{ ...currentTeam, ...changes }]),
  );
  return store.inTransaction(async (tx) => {
    const team = await loadManagedTeam(teams(tx), id, actor);
    checkVersion(team, ifMatch);
    const updatedTeam = revise(team, tx.now, changes);
    await saveTeam(tx, updatedTeam);
    return viewTeam(updatedTeam, names);
  });
});

export const deleteTeam = implement(
  "tickets.deleteTeam",
  async ({ params: { id }, actor, store }) => {
    await loadManagedTeam(teams(store.db), id, actor);
    await store.inTransaction(
      async (tx) => void (await teams(tx).deleteOne({ _id: id })),
    );
    return {};
  },
);
