/** Lists the duplicates of a main ticket, and the tickets that are linked to an incident. */
import { NotFoundError } from "#backbone/basics";
import { isStaffOf } from "#shared/actor";
import { getDangerAdvice } from "#shared/danger/advice";
import { implement } from "#shared/domain/implement";
import { findActiveDanger } from "../../danger.ts";
import { incidents } from "../../incidents/incident.ts";
import { loadDuplicates } from "../../merging/load-duplicates.ts";
import { tickets } from "../../repository.ts";
import { MAX_RELATED } from "../schemas.ts";

export const listDuplicates = implement("tickets.listDuplicates", async (context) => {
  const {
    params: { id },
    actor,
    store,
  } = context;
  const mainTicket = await tickets(store.db).findOne({ _id: id });
  if (!mainTicket || !isStaffOf(actor, mainTicket.buildingId))
    throw new NotFoundError("The ticket");
  return { items: (await loadDuplicates(context, [id]))(id) };
});

export const listIncidentTickets = implement(
  "tickets.listIncidentTickets",
  async ({ params: { id }, actor, store: { db } }) => {
    const incident = await incidents(db).findOne({ _id: id });
    if (!incident || !isStaffOf(actor, incident.buildingId))
      throw new NotFoundError("The incident");
    const projection = {
      number: 1,
      title: 1,
      status: 1,
      updatedAt: 1,
      priority: 1,
      toldDanger: 1,
    };
    const linkedTickets = await tickets(db)
      .find({ "incident.id": id }, { projection, limit: MAX_RELATED })
      .toArray();
    return {
      items: linkedTickets
        .toSorted((a, b) => a.number - b.number)
        .map((ticket) => {
          const { _id: id, number, title, status, updatedAt } = ticket;
          const kind = findActiveDanger(ticket);
          const danger = kind && {
            danger: { kind, name: getDangerAdvice(kind, actor.locale).name },
          };
          return {
            id,
            number,
            title,
            status,
            updatedAt: updatedAt.toISOString(),
            ...danger,
          };
        }),
    };
  },
);
