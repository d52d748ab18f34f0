import { InvalidInputError, NotFoundError, newId } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { loadNames, type NameContext, type Names } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { aggregateOf } from "#shared/fields";
import { findPage } from "#shared/mongo/find-page";
import { changeIncident, linkToIncident, resolveTickets } from "../change.ts";
import {
  buildVisibleIncidentsFilter,
  findIncident,
  type IncidentDoc,
  incidents,
  viewIncident,
} from "../incident.ts";

const loadBuildingName = (context: NameContext, buildingId: string): Promise<Names> =>
  loadNames(context, { buildings: [buildingId] });
const parseDate = (time: string | null): Date | null =>
  time === null ? null : new Date(time);
const buildIncidentFields = ({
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
  for (let offset = 0; offset < unitIds.length; offset += 100) {
    const unitIdBatch = unitIds.slice(offset, offset + 100);
    const { known: knownIds } = await call("residency.unitsOf", {
      buildingId,
      unitIds: unitIdBatch,
    });
    if (knownIds.length < unitIdBatch.length)
      throw createUnknownUnitsError(unitIds, unitIdBatch, knownIds);
  }
  const names = await loadBuildingName(context, buildingId);
  const versionFields = { version: 1, createdAt: now, updatedAt: now };
  const initialState = {
    status: "open",
    expectedEndAt: parseDate(expectedEndAt),
    resolution: null,
    resolvedAt: null,
  } as const;
  const incident: IncidentDoc = {
    _id: newId(),
    buildingId,
    title,
    text,
    unitIds,
    ...initialState,
    ...versionFields,
  };
  return store.inTransaction(async (tx) => {
    incidents(tx).later.insertOne(incident);
    await linkToIncident(tx, incident, ticketIds, actor.userId);
    tx.publish(
      "incident.created",
      { ...buildIncidentFields(incident), text, actorId: actor.userId },
      aggregateOf(incident),
    );
    return viewIncident(incident, names);
  });
});

const createUnknownUnitsError = (
  allUnitIds: readonly string[],
  unitIdBatch: readonly string[],
  knownIds: readonly string[],
) =>
  new InvalidInputError("Some of the units are not in this building.", {
    errors: unitIdBatch
      .filter((id) => !knownIds.includes(id))
      .map((id) => ({
        path: `/unitIds/${allUnitIds.indexOf(id)}`,
        message: "is not a unit of the building",
      })),
  });

export const listIncidents = implement("tickets.listIncidents", async (context) => {
  const { params, store } = context;
  const { id, status } = params;
  const filter = {
    ...(await buildVisibleIncidentsFilter(context, id)),
    ...(status !== undefined && { status }),
  };
  const page = await findPage(incidents(store.db), filter, params, identity<IncidentDoc>);
  const names = await loadBuildingName(context, id);
  return mapPage(page, (incident) => viewIncident(incident, names));
});

export const getIncident = implement("tickets.getIncident", async (context) => {
  const incident = await findIncident(context.store.db, context.params.id, context);
  return viewIncident(incident, await loadBuildingName(context, incident.buildingId));
});

export const updateIncident = implement("tickets.updateIncident", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, expectedEndAt, ...texts } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await loadBuildingName(context, buildingId);
  const changes = {
    ...texts,
    ...(expectedEndAt !== undefined && { expectedEndAt: parseDate(expectedEndAt) }),
  };
  return store.inTransaction(async (tx) =>
    viewIncident(await changeIncident(tx, { id, actor, ifMatch }, changes), names),
  );
});

export const linkTickets = implement("tickets.linkTickets", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ticketIds } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await loadBuildingName(context, buildingId);
  return store.inTransaction(async (tx) => {
    const incident = await changeIncident(tx, { id, actor, ifMatch }, {});
    await linkToIncident(tx, incident, ticketIds, actor.userId);
    return viewIncident(incident, names);
  });
});

export const resolveIncident = implement("tickets.resolveIncident", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, resolution } = params;
  const { buildingId } = await findIncident(store.db, id, context);
  const names = await loadBuildingName(context, buildingId);
  return store.inTransaction(async (tx) => {
    const resolvedFields = {
      status: "resolved",
      resolution,
      resolvedAt: tx.now,
    } as const;
    const incident = await changeIncident(tx, { id, actor, ifMatch }, resolvedFields);
    await resolveTickets(tx, incident, resolution, actor.userId);
    const changeFields = {
      from: "open",
      to: "resolved",
      resolution,
      actorId: actor.userId,
    } as const;
    tx.publish(
      "incident.status_changed",
      { ...buildIncidentFields(incident), ...changeFields },
      aggregateOf(incident),
    );
    return viewIncident(incident, names);
  });
});
