/** Teams of staff. A ticket's team determines who is assigned to the ticket, and who is notified about it. */
import type { Db } from "mongodb";
import type { Tx } from "#backbone";
import type { Names } from "#shared/directory/names";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import type { TicketDoc } from "../model.ts";
import type { Category } from "../schemas.ts";
import { TeamSchema } from "./schemas.ts";

export interface Member {
  userId: string;
  awayUntil: Date | null;
}
export interface TeamDoc extends ResourceDoc {
  buildingId: string;
  name: string;
  categories: Category[];
  members: Member[];
  assigns: boolean;
  /**
   * The number of tickets that have been assigned automatically so far. It determines which member gets the next
   * ticket.
   */
  given: number;
}

export interface Assignment {
  teamId: string | null;
  /** The member who gets the ticket, or null if the ticket is not assigned automatically. */
  assigneeId: string | null;
  /** The available members to notify. The assignee is left out, because the assignee gets a separate notification. */
  watcherIds: string[];
}
/** The assignment of a ticket for which no team is responsible. */
export const NO_ASSIGNMENT: Assignment = {
  teamId: null,
  assigneeId: null,
  watcherIds: [],
};

const isAvailable = ({ awayUntil }: Member, now: Date): boolean =>
  awayUntil === null || awayUntil <= now;

/**
 * Chooses the assignee for a new ticket in round-robin order, skipping members who are away. If nobody is available, or
 * the team does not assign automatically, the ticket gets the team but no assignee.
 */
export function chooseAssignment(team: TeamDoc, now: Date): Assignment {
  const availableMembers = team.members.filter((member) => isAvailable(member, now));
  const assignee = team.assigns
    ? availableMembers[team.given % availableMembers.length]
    : undefined;
  const watcherIds = availableMembers
    .filter((member) => member !== assignee)
    .map(({ userId }) => userId);
  return { teamId: team._id, assigneeId: assignee?.userId ?? null, watcherIds };
}

/**
 * Returns the available team members, who are notified as stand-ins if the ticket has no assignee or the assignee is
 * away. Returns undefined if the assignee is available.
 */
export function listStandIns(
  members: readonly Member[],
  assigneeId: string | null,
  now: Date,
): string[] | undefined {
  const isAway = members.some(
    (member) => member.userId === assigneeId && !isAvailable(member, now),
  );
  if (assigneeId !== null && !isAway) return undefined;
  return members.filter((member) => isAvailable(member, now)).map(({ userId }) => userId);
}

export const viewTeam = viewOf(TeamSchema, (team: TeamDoc, names: Names) => ({
  members: team.members.map(({ userId, awayUntil }) => ({
    userId,
    name: names.person(userId),
    awayUntil: awayUntil?.toISOString() ?? null,
  })),
}));

export const TEAMS = "teams";
export const teams = declareCollection<TeamDoc>(TEAMS);
export const ensureTeamIndexes = (db: Db): Promise<string[]> =>
  teams(db).createIndexes([
    // Each category belongs to one team of a building. The index is partial, so that teams without categories don't
    // conflict.
    {
      key: { buildingId: 1, categories: 1 },
      unique: true,
      partialFilterExpression: { "categories.0": { $exists: true } },
    },
    { key: { buildingId: 1, _id: -1 } },
    { key: { "members.userId": 1 } },
  ]);

/** Chooses who gets a new ticket of the team, and advances the team's round-robin counter if a member was chosen. */
export async function assignToTeam(
  tx: Tx<"tickets">,
  teamId: string,
): Promise<Assignment> {
  const collection = teams(tx);
  const team = await collection.findOne({ _id: teamId });
  if (!team) return NO_ASSIGNMENT;
  const assignment = chooseAssignment(team, tx.now);
  if (assignment.assigneeId !== null)
    collection.later.updateOne({ _id: team._id }, { $inc: { given: 1 } });
  return assignment;
}

/**
 * Loads the ticket's team, and returns the members to notify because the assignee is away or missing. Returns undefined
 * if the assignee is available.
 */
export async function findStandIns(
  tx: Tx<"tickets">,
  { teamId = null, assigneeId }: Pick<TicketDoc, "teamId" | "assigneeId">,
): Promise<string[] | undefined> {
  const team = teamId === null ? null : await teams(tx).findOne({ _id: teamId });
  return listStandIns(team?.members ?? [], assigneeId, tx.now);
}

/** Returns the ids of the ticket's assignee and of its team's members, except the members who are away. */
export async function findOnDuty(
  tx: Tx<"tickets">,
  { teamId = null, assigneeId }: Pick<TicketDoc, "teamId" | "assigneeId">,
): Promise<string[]> {
  const team = teamId === null ? null : await teams(tx).findOne({ _id: teamId });
  const members = team?.members ?? [];
  const availableIds = members
    .filter((member) => isAvailable(member, tx.now))
    .map(({ userId }) => userId);
  const isOutsideTeam = !members.some(({ userId }) => userId === assigneeId);
  return assigneeId !== null && isOutsideTeam
    ? [assigneeId, ...availableIds]
    : availableIds;
}

/**
 * Removes the user from teams.
 * @param buildingId the building whose teams the user leaves. If it is omitted, the user leaves all teams.
 */
export async function removeFromTeams(
  tx: Tx<"tickets">,
  userId: string,
  buildingId?: string,
): Promise<void> {
  const memberFilter = {
    "members.userId": userId,
    ...(buildingId !== undefined && { buildingId }),
  };
  await teams(tx).updateMany(memberFilter, {
    $pull: { members: { userId } },
    $inc: { version: 1 },
  });
}
