/** What a person holds in the tickets service: their teams, their assigned tickets, and those that they have reported. */
import type { Tx } from "#backbone";
import type { Holder, Holding } from "#shared/access/holdings";
import { names } from "#shared/directory/name";
import { unassignTickets } from "./assignment.ts";
import { UNFINISHED_STATUSES } from "./desk/indexes.ts";
import type { TicketDoc } from "./model.ts";
import { saveReporterLeft } from "./reporter-home.ts";
import { tickets } from "./repository.ts";
import { FINAL_STATUSES } from "./states.ts";
import { removeFromTeams, teams } from "./teams/team.ts";

async function markReports(tx: Tx<"tickets">, holder: Holder): Promise<void> {
  const { userId: reporterId, buildingId, unitIds, leftUnitId, lostAt } = holder;
  if (!leftUnitId) return;
  const filter = { reporterId, buildingId, status: { $in: UNFINISHED_STATUSES } };
  for (const ticket of await tickets(tx).find(filter).toArray())
    await saveReporterLeft(tx, ticket, unitIds, leftUnitId, lostAt);
}

export const holdings: Holding<"tickets">[] = [
  {
    kind: "team",
    need: "desk",
    async list(source, userIds) {
      const docs = await teams(source)
        .find({ "members.userId": { $in: userIds } })
        .toArray();
      return docs.flatMap(({ _id: id, buildingId, name: title, members }) =>
        members
          .filter(({ userId }) => userIds.includes(userId))
          .map(({ userId }) => ({ id, userId, buildingId, title })),
      );
    },
    end: (tx, { userId, buildingId }) => removeFromTeams(tx, userId, buildingId),
  },
  {
    kind: "ticket",
    need: "desk",
    async list(source, userIds) {
      const docs = await tickets(source)
        .find({ assigneeId: { $in: userIds }, status: { $nin: [...FINAL_STATUSES] } })
        .toArray();
      const places = await names(source)
        .find({ _id: { $in: docs.map(({ unitId }) => unitId) } })
        .toArray();
      const placeById = new Map(places.map(({ _id, name }) => [_id, name]));
      const describe = ({ number, unitId, title }: TicketDoc): string =>
        [`#${number}`, placeById.get(unitId), title].filter(Boolean).join(" · ");
      return docs.map((doc) => ({
        // A duplicate is a part of its main ticket's task.
        id: doc.mergedInto?.id ?? doc._id,
        userId: doc.assigneeId ?? "",
        buildingId: doc.buildingId,
        ...(!doc.mergedInto && { title: describe(doc), at: doc.visitAt }),
      }));
    },
    end: (tx, { userId, buildingId, actorId }) =>
      unassignTickets(tx, userId, { buildingId }, { actorId, reason: "role_ended" }),
  },
  {
    kind: null,
    need: "home",
    list: (source, userIds) =>
      tickets(source)
        .find({ reporterId: { $in: userIds }, status: { $in: UNFINISHED_STATUSES } })
        .map(({ _id: id, reporterId, buildingId }) => ({
          id,
          userId: reporterId ?? "",
          buildingId,
        }))
        .toArray(),
    end: markReports,
    keep: markReports,
  },
];
