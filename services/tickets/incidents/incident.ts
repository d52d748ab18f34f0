import type { Db, Filter } from "mongodb";
import type { Call } from "#backbone";
import { NotFoundError } from "#backbone/basics";
import { type Home, loadHomes } from "#shared/access/homes";
import { type Actor, isResidentOf, isStaffOf } from "#shared/actor";
import type { Names } from "#shared/directory/names";
import type { ResourceDoc } from "#shared/fields";
import { declareCollection } from "#shared/mongo/collection";
import { viewOf } from "#shared/view";
import { IncidentSchema } from "./schemas.ts";

export interface IncidentDoc extends ResourceDoc {
  buildingId: string;
  title: string;
  text: string;
  /** The affected units. An empty list means the whole building. */
  unitIds: string[];
  status: "open" | "resolved";
  expectedEndAt: Date | null;
  resolution: string | null;
  resolvedAt: Date | null;
}

export const incidents = declareCollection<IncidentDoc>("incidents");
export const ensureIncidentIndexes = (db: Db): Promise<string[]> =>
  incidents(db).createIndexes([
    { key: { buildingId: 1, status: 1, _id: -1 } },
    { key: { buildingId: 1, _id: -1 } },
  ]);

interface CallerContext {
  actor: Actor;
  call: Call;
}

/**
 * Returns the `$or` conditions for the incidents that affect a resident. These are incidents of the whole building, and
 * incidents of one of the resident's units unless they were resolved before the resident moved in.
 */
const buildAffectsHomeFilters = (homes: readonly Home[]): Filter<IncidentDoc>[] => [
  { unitIds: { $size: 0 } },
  ...homes.map(({ unitId, since }) => ({
    unitIds: unitId,
    resolvedAt: { $not: { $lt: since } },
  })),
];

/**
 * Returns the filter for the building's incidents that the actor can see. Staff see all incidents, and residents see
 * the incidents that affect them.
 * @throws NotFoundError if the actor is neither staff nor a resident of the building
 */
export async function buildVisibleIncidentsFilter(
  { actor, call }: CallerContext,
  buildingId: string,
): Promise<Filter<IncidentDoc>> {
  if (isStaffOf(actor, buildingId)) return { buildingId };
  if (!isResidentOf(actor, buildingId)) throw new NotFoundError("The building");
  return { buildingId, $or: buildAffectsHomeFilters(await loadHomes(call, actor)) };
}

/**
 * Loads an incident.
 * @throws NotFoundError if it does not exist, or the actor may not see it
 */
export async function findIncident(
  db: Db,
  _id: string,
  context: CallerContext,
): Promise<IncidentDoc> {
  const incident = await incidents(db).findOne({ _id });
  if (incident && isStaffOf(context.actor, incident.buildingId)) return incident;
  const visibleIncident =
    incident &&
    isResidentOf(context.actor, incident.buildingId) &&
    (await incidents(db).findOne({
      _id,
      ...(await buildVisibleIncidentsFilter(context, incident.buildingId)),
    }));
  if (!visibleIncident) throw new NotFoundError("The incident");
  return visibleIncident;
}

export const viewIncident = viewOf(
  IncidentSchema,
  (incident: IncidentDoc, names: Names) => ({
    buildingName: names.place(incident.buildingId),
    unitNames: incident.unitIds.map((id) => names.place(id)),
  }),
);
