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
  /** Empty: the whole building. */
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

interface Reader {
  actor: Actor;
  call: Call;
}

/** An incident affects those who live in its units before it is resolved. */
const affecting = (homes: readonly Home[]): Filter<IncidentDoc>[] => [
  { unitIds: { $size: 0 } },
  ...homes.map(({ unitId, since }) => ({
    unitIds: unitId,
    resolvedAt: { $not: { $lt: since } },
  })),
];

/** Staff can see all incidents of the building, residents those that affect them. @throws NotFoundError */
export async function seenIncidents(
  { actor, call }: Reader,
  buildingId: string,
): Promise<Filter<IncidentDoc>> {
  if (isStaffOf(actor, buildingId)) return { buildingId };
  if (!isResidentOf(actor, buildingId)) throw new NotFoundError("The building");
  return { buildingId, $or: affecting(await loadHomes(call, actor)) };
}

/** @throws NotFoundError */
export async function findIncident(
  db: Db,
  _id: string,
  reader: Reader,
): Promise<IncidentDoc> {
  const incident = await incidents(db).findOne({ _id });
  if (incident && isStaffOf(reader.actor, incident.buildingId)) return incident;
  const seen =
    incident &&
    isResidentOf(reader.actor, incident.buildingId) &&
    (await incidents(db).findOne({
      _id,
      ...(await seenIncidents(reader, incident.buildingId)),
    }));
  if (!seen) throw new NotFoundError("The incident");
  return seen;
}

export const viewIncident = viewOf(
  IncidentSchema,
  (incident: IncidentDoc, names: Names) => ({
    buildingName: names.place(incident.buildingId),
  }),
);
