/** Decides who is assigned to a new ticket, and who is notified. */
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
  /** Number of tickets assigned so far, which determines whose turn it is. */
  given: number;
}

export interface Duty {
  teamId: string | null;
  /** null: a member takes it. */
  assigneeId: string | null;
  /** Available members, without the assignee, who gets a notification of their own. */
  watcherIds: string[];
}
/** No team is responsible. */
export const NO_DUTY: Duty = { teamId: null, assigneeId: null, watcherIds: [] };

const isThere = ({ awayUntil }: Member, now: Date): boolean =>
  awayUntil === null || awayUntil <= now;

/**
 * Assigns in turn, skipping members who are away. If nobody is available, the ticket only belongs to the team, and the
 * managers see it.
 */
export function dutyOf(team: TeamDoc, now: Date): Duty {
  const there = team.members.filter((member) => isThere(member, now));
  const next = team.assigns ? there[team.given % there.length] : undefined;
  const watching = there.filter((one) => one !== next).map(({ userId }) => userId);
  return { teamId: team._id, assigneeId: next?.userId ?? null, watcherIds: watching };
}

/** The team members to notify about a change in addition to the assignee. undefined: the assignee is available. */
export function standInsOf(
  members: readonly Member[],
  assigneeId: string | null,
  now: Date,
): string[] | undefined {
  const isAway = members.some(
    (member) => member.userId === assigneeId && !isThere(member, now),
  );
  if (assigneeId !== null && !isAway) return undefined;
  return members.filter((member) => isThere(member, now)).map(({ userId }) => userId);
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
    // Teams without categories can't conflict.
    {
      key: { buildingId: 1, categories: 1 },
      unique: true,
      partialFilterExpression: { "categories.0": { $exists: true } },
    },
    { key: { buildingId: 1, _id: -1 } },
    { key: { "members.userId": 1 } },
  ]);

/** Assigns a new ticket and advances the turn. */
export async function takeDuty(tx: Tx<"tickets">, teamId: string): Promise<Duty> {
  const collection = teams(tx);
  const team = await collection.findOne({ _id: teamId });
  if (!team) return NO_DUTY;
  const duty = dutyOf(team, tx.now);
  if (duty.assigneeId !== null)
    collection.later.updateOne({ _id: team._id }, { $inc: { given: 1 } });
  return duty;
}

/** `standInsOf` for the current state of a ticket. */
export async function findStandIns(
  tx: Tx<"tickets">,
  { teamId = null, assigneeId }: Pick<TicketDoc, "teamId" | "assigneeId">,
): Promise<string[] | undefined> {
  const team = teamId === null ? null : await teams(tx).findOne({ _id: teamId });
  return standInsOf(team?.members ?? [], assigneeId, tx.now);
}

/** The assignee and the team's members, without those who are away. */
export async function findOnDuty(
  tx: Tx<"tickets">,
  { teamId = null, assigneeId }: Pick<TicketDoc, "teamId" | "assigneeId">,
): Promise<string[]> {
  const team = teamId === null ? null : await teams(tx).findOne({ _id: teamId });
  const members = team?.members ?? [];
  const there = members.filter((one) => isThere(one, tx.now)).map(({ userId }) => userId);
  const isOutsider = !members.some(({ userId }) => userId === assigneeId);
  return assigneeId !== null && isOutsider ? [assigneeId, ...there] : there;
}

/** @param buildingId where the role has ended; undefined: everywhere */
export async function leaveTeams(
  tx: Tx<"tickets">,
  userId: string,
  buildingId?: string,
): Promise<void> {
  const theirs = {
    "members.userId": userId,
    ...(buildingId !== undefined && { buildingId }),
  };
  await teams(tx).updateMany(theirs, {
    $pull: { members: { userId } },
    $inc: { version: 1 },
  });
}
