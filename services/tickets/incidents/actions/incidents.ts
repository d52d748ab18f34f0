import { InvalidInputError, NotFoundError, newId } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { loadNames, type NameContext, type Names } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { aggregateOf } from "#shared/fields";
import { findPage } from "#shared/mongo/find-page";
import { changeIncident, linkTo, resolveTickets } from "../change.ts";
import {
  findIncident,
  type IncidentDoc,
  incidents,
  seenIncidents,
  viewIncident,
} from "../incident.ts";

const buildingNames = (context: NameContext, buildingId: string): Promise<Names> =>
  loadNames(context, { buildings: [buildingId] });
const dateOf = (time: string | null): Date | null =>
  time === null ? null : new Date(time);
const headOf = ({
  _id: incidentId,
  buildingId,
  unitIds,
  title,
  version,
}: IncidentDoc) => ({
  incidentId,
  buildingId,
  unitIds,
  title,
  version,
});

export const createIncident = implement("tickets.createIncident", async (context) => {
  const { params, actor, call, store, now } = context;
  const {
    id: buildingId,
    title,
    text,
    unitIds = [],
    expectedEndAt = null,
    ticketIds = [],
  } = params;
  if (!isStaffOf(actor, buildingId)) throw new NotFoundError("The building");
  for (let from = 0; from < unitIds.length; from += 100) {
    const asked = unitIds.slice(from, from + 100);
    const { known } = await call("residency.unitsOf", { buildingId, unitIds: asked });
    if (known.length < asked.length) throw unknownUnits(unitIds, asked, known);
  }
  const names = await buildingNames(context, buildingId);
  const stamp = { version: 1, createdAt: now, updatedAt: now };
  const open = {
    status: "open",
    expectedEndAt: dateOf(expectedEndAt),
    resolution: null,
    resolvedAt: null,
  } as const;
  const incident: IncidentDoc = {
    _id: newId(),
    buildingId,
    title,
    text,
    unitIds,
    ...open,
    ...stamp,
  };
  return store.inTransaction(async (tx) => {
    await incidents(tx).insertOne(incident);
    await linkTo(tx, incident, ticketIds, actor.userId);
    tx.publish(
      "incident.created",
      { ...headOf(incident), text, actorId: actor.userId },
      aggregateOf(incident),
    );
    return viewIncident(incident, names);
  });
});

const unknownUnits = (
  all: readonly string[],
  asked: readonly string[],
  known: readonly string[],
) =>
  new InvalidInputError("Some of the units are not in this building.", {
    errors: asked
      .filter((id) => !known.includes(id))
      .map((id) => ({
        path: `/unitIds/${all.indexOf(id)}`,
        message: "is not a unit of the building",
      })),
  });

export const listIncidents = implement("tickets.listIncidents", async (context) => {
  const { params, store } = context;
  const { id, status } = params;
  const filter = {
    ...(await seenIncidents(context, id)),
    ...(status !== undefined && { status }),
  };
  const page = await findPage(incidents(store.db), filter, params, identity<IncidentDoc>);
  const names = await buildingNames(context, id);
  return mapPage(page, (incident) => viewIncident(incident, names));
});

export const getIncident = implement("tickets.getIncident", async (context) => {
  const incident = await findIncident(context.store.db, context.params.id, context);
  return viewIncident(incident, await buildingNames(context, incident.buildingId));
});

export const updateIncident = implement("tickets.updateIncident", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, expectedEndAt, ...texts } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await buildingNames(context, buildingId);
  const changes = {
    ...texts,
    ...(expectedEndAt !== undefined && { expectedEndAt: dateOf(expectedEndAt) }),
  };
  return store.inTransaction(async (tx) =>
    viewIncident(await changeIncident(tx, { id, actor, ifMatch }, changes), names),
  );
});

export const linkTickets = implement("tickets.linkTickets", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ticketIds } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await buildingNames(context, buildingId);
  return store.inTransaction(async (tx) => {
    const incident = await changeIncident(tx, { id, actor, ifMatch }, {});
    await linkTo(tx, incident, ticketIds, actor.userId);
    return viewIncident(incident, names);
  });
});

export const resolveIncident = implement("tickets.resolveIncident", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, resolution } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await buildingNames(context, buildingId);
  return store.inTransaction(async (tx) => {
    const end = { status: "resolved", resolution, resolvedAt: tx.now } as const;
    const incident = await changeIncident(tx, { id, actor, ifMatch }, end);
    await resolveTickets(tx, incident, resolution, actor.userId);
    const step = {
      from: "open",
      to: "resolved",
      resolution,
      actorId: actor.userId,
    } as const;
    tx.publish(
      "incident.status_changed",
      { ...headOf(incident), ...step },
      aggregateOf(incident),
    );
    return viewIncident(incident, names);
  });
});
