import type { Call } from "#backbone";
import { InvalidInputError, NotFoundError, newId } from "#backbone/basics";
import { identity, mapPage } from "#backbone/contracts";
import { isStaffOf } from "#shared/actor";
import { loadNames, type NameContext, type Names } from "#shared/directory/names";
import { implement } from "#shared/domain/implement";
import { aggregateOf } from "#shared/fields";
import { findPage } from "#shared/mongo/find-page";
import { EndInPastError } from "../../errors.ts";
import { changeIncident, linkToIncident, resolveTickets } from "../change.ts";
import {
  buildVisibleIncidentsFilter,
  findIncident,
  type IncidentDoc,
  incidents,
  viewIncident,
} from "../incident.ts";

const loadIncidentNames = (
  context: NameContext,
  ...docs: Pick<IncidentDoc, "buildingId" | "unitIds">[]
): Promise<Names> =>
  loadNames(context, {
    buildings: docs.map(({ buildingId }) => buildingId),
    units: docs.flatMap(({ unitIds }) => unitIds),
  });

/**
 * @param storedEnd the incident's expected end so far, which may be sent again although it has passed
 * @throws EndInPastError
 */
function parseExpectedEnd(
  time: string | null,
  now: Date,
  storedEnd?: Date | null,
): Date | null {
  if (time === null) return null;
  const end = new Date(time);
  if (end <= now && end.getTime() !== storedEnd?.getTime()) throw new EndInPastError();
  return end;
}

/** @throws InvalidInputError if one of the units is not in the building */
async function checkUnits(
  call: Call,
  buildingId: string,
  unitIds: readonly string[],
): Promise<void> {
  for (let offset = 0; offset < unitIds.length; offset += 100) {
    const unitIdBatch = unitIds.slice(offset, offset + 100);
    const { known: knownIds } = await call("residency.unitsOf", {
      buildingId,
      unitIds: unitIdBatch,
    });
    if (knownIds.length < unitIdBatch.length)
      throw createUnknownUnitsError(unitIds, unitIdBatch, knownIds);
  }
}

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
  await checkUnits(call, buildingId, unitIds);
  const names = await loadIncidentNames(context, { buildingId, unitIds });
  const versionFields = { version: 1, createdAt: now, updatedAt: now };
  const initialState = {
    status: "open",
    expectedEndAt: parseExpectedEnd(expectedEndAt, now),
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
  const names = await loadIncidentNames(context, ...page.items);
  return mapPage(page, (incident) => viewIncident(incident, names));
});

export const getIncident = implement("tickets.getIncident", async (context) => {
  const incident = await findIncident(context.store.db, context.params.id, context);
  return viewIncident(incident, await loadIncidentNames(context, incident));
});

export const updateIncident = implement("tickets.updateIncident", async (context) => {
  const { params, actor, call, ifMatch, store, now } = context;
  const { id, expectedEndAt, ...fields } = params;
  const stored = await findIncident(store.db, id, context);
  await checkUnits(call, stored.buildingId, fields.unitIds ?? []);
  const names = await loadIncidentNames(context, { ...stored, ...fields });
  const changes = {
    ...fields,
    ...(expectedEndAt !== undefined && {
      expectedEndAt: parseExpectedEnd(expectedEndAt, now, stored.expectedEndAt),
    }),
  };
  return store.inTransaction(async (tx) => {
    const { unitIds: formerUnitIds } =
      (await incidents(tx).findOne({ _id: id })) ?? stored;
    const incident = await changeIncident(tx, { id, actor, ifMatch }, changes);
    if (incident.unitIds.toSorted().join() !== formerUnitIds.toSorted().join())
      tx.publish(
        "incident.updated",
        {
          ...buildIncidentFields(incident),
          text: incident.text,
          formerUnitIds,
          actorId: actor.userId,
        },
        aggregateOf(incident),
      );
    return viewIncident(incident, names);
  });
});

export const linkTickets = implement("tickets.linkTickets", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, ticketIds } = params;
  const names = await loadIncidentNames(
    context,
    await findIncident(store.db, id, context),
  );
  return store.inTransaction(async (tx) => {
    const incident = await changeIncident(tx, { id, actor, ifMatch }, {});
    await linkToIncident(tx, incident, ticketIds, actor.userId);
    return viewIncident(incident, names);
  });
});

export const resolveIncident = implement("tickets.resolveIncident", async (context) => {
  const { params, actor, ifMatch, store } = context;
  const { id, resolution } = params;
  const names = await loadIncidentNames(
    context,
    await findIncident(store.db, id, context),
  );
  return store.inTransaction(async (tx) => {
    const resolvedFields = {
      status: "resolved",
      resolution,
      resolvedAt: tx.now,
    } as const;
    const incident = await changeIncident(tx, { id, actor, ifMatch }, resolvedFields);
    await resolveTickets(tx, incident, params, actor.userId);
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
