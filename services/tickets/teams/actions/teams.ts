import type { Filter } from "mongodb";
import type { Call, Tx } from "#backbone";
import { checkVersion, NotFoundError, newId } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { isDuplicateKey } from "#backbone/support";
import { type Actor, isManagerOf, isStaffOf } from "#shared/actor";
import { saveName } from "#shared/directory/follow";
import { loadNames } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { findPage } from "#shared/mongo/find-page";
import { revise } from "#shared/revise";
import { CategoryTakenError, MemberNotStaffError } from "../../errors.ts";
import { worksFor } from "../../works-for.ts";
import type { MemberParams } from "../schemas.ts";
import { type Member, type TeamDoc, teams, viewTeam } from "../team.ts";

/** Removes duplicates. @throws MemberNotStaffError */
async function membersOf(
  call: Call,
  buildingId: string,
  asked: readonly MemberParams[],
): Promise<Member[]> {
  const works = await Promise.all(
    asked.map(({ userId }) => worksFor(call, userId, buildingId)),
  );
  const strangers = works.flatMap((does, index) => (does ? [] : [index]));
  if (strangers.length > 0) throw new MemberNotStaffError(strangers);
  const members = asked.map(({ userId, awayUntil }) => ({
    userId,
    awayUntil: awayUntil ? new Date(awayUntil) : null,
  }));
  return [...new Map(members.map((member) => [member.userId, member])).values()];
}

/** @throws CategoryTakenError */
async function saveTeam(tx: Tx<"tickets">, team: TeamDoc): Promise<void> {
  const { _id, ...fields } = team;
  try {
    await teams(tx).updateOne({ _id }, { $set: fields }, { upsert: true });
  } catch (error) {
    throw isDuplicateKey(error) ? new CategoryTakenError() : error;
  }
  await saveName(tx, team);
}

const peopleIn = (some: readonly Pick<TeamDoc, "members">[]) => ({
  people: some.flatMap(({ members }) => members.map(({ userId }) => userId)),
});

export const createTeam = implement("tickets.createTeam", async (context) => {
  const { params, actor, call, store, now } = context;
  const { id: buildingId, name, categories = [], assigns = false } = params;
  if (!isManagerOf(actor, buildingId)) throw new NotFoundError("The building");
  const members = await membersOf(call, buildingId, params.members ?? []);
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const team: TeamDoc = {
    _id: newId(),
    buildingId,
    name,
    categories,
    members,
    assigns,
    given: 0,
    ...stamp,
  };
  const names = await loadNames(context, peopleIn([team]));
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
  const names = await loadNames(context, peopleIn(page.items));
  return mapPage(page, (team) => viewTeam(team, names));
});

/** @throws NotFoundError */
async function managed(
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
  const { id, members: asked, ...fields } = params;
  const known = await managed(teams(store.db), id, actor);
  const changes = {
    ...fields,
    ...(asked && { members: await membersOf(call, known.buildingId, asked) }),
  };
  const names = await loadNames(context, peopleIn([{ ...known, ...changes }]));
  return store.inTransaction(async (tx) => {
    const team = await managed(teams(tx), id, actor);
    checkVersion(team, ifMatch);
    const next = revise(team, tx.now, changes);
    await saveTeam(tx, next);
    return viewTeam(next, names);
  });
});

export const deleteTeam = implement(
  "tickets.deleteTeam",
  async ({ params: { id }, actor, store }) => {
    await managed(teams(store.db), id, actor);
    await store.inTransaction(
      async (tx) => void (await teams(tx).deleteOne({ _id: id })),
    );
    return {};
  },
);
