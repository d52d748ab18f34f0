/**
 * Rejects every write to a retired building, unless the action's contract has `worksWhenRetired`. Only actions with a
 * REST route are checked, so event handlers, timers and internal actions go on.
 */
import type { Db } from "mongodb";
import type { Actor, Role } from "#shared/actor";
import type { ActionDef } from "#shared/contract";
import { BuildingRetiredError } from "./errors.ts";
import type { ActionContext } from "./implement.ts";
import { createTolerantReader } from "./reader.ts";

/** A collection whose documents have a `buildingId`. `idField` is the field that a request names, by default `_id`. */
interface BuildingSource {
  collection: string;
  idField?: string;
}

/**
 * Says where a request's building is looked up. A key is either the path before `/{id}`, such as `/common-areas`, or a
 * parameter, such as `resourceId`. A path such as `/tickets/{id}` needs no entry if its collection is named `tickets`.
 */
export type BuildingSources = Readonly<Record<string, BuildingSource>>;

type Params = Readonly<Record<string, unknown>>;

/** The parameters that name buildings or units. */
const PLACE_PARAMS = ["buildingId", "buildingIds", "unitId"];
/** A retirement ends these roles, so somebody who has one needs no question to the residency service. */
const ENDING_ROLES: readonly Role[] = ["resident", "staff", "provider"];

const hasEndingRole = ({ roles, memberships }: Actor, placeId: string): boolean =>
  memberships.some(({ buildingId, unitId }) => [buildingId, unitId].includes(placeId)) ||
  roles.some(
    ({ role, buildingId }) => buildingId === placeId && ENDING_ROLES.includes(role),
  );

/** Returns where the object in a route's `{id}` is stored. */
function findPathSource(
  path: string,
  sources: BuildingSources,
): BuildingSource | undefined {
  const [, collection] = /^\/([\w-]+)\/\{id\}/.exec(path) ?? [];
  const declaredSource = sources[path.split("/{id}")[0] ?? ""];
  return declaredSource ?? (collection ? { collection } : undefined);
}

/** Returns the ids of the buildings and units that a request names, or in which its objects are. */
async function loadPlaceIds(
  db: Db,
  path: string,
  { id, ...otherParams }: Params,
  sources: BuildingSources,
): Promise<string[]> {
  const idParam = path.startsWith("/buildings/") ? "buildingId" : "id";
  const placeIds: string[] = [];
  for (const [name, value] of [[idParam, id] as const, ...Object.entries(otherParams)]) {
    if (!value) continue;
    const ids = [value].flat() as string[];
    const source = name === "id" ? findPathSource(path, sources) : sources[name];
    const buildingIds = source ? await loadBuildingIds(db, source, ids) : [];
    const isPlace = buildingIds.length === 0 && PLACE_PARAMS.includes(name);
    placeIds.push(...(isPlace ? ids : buildingIds));
  }
  return placeIds;
}

const loadBuildingIds = (
  db: Db,
  { collection, idField = "_id" }: BuildingSource,
  ids: string[],
): Promise<string[]> =>
  db
    .collection(collection)
    .distinct("buildingId", { [idField]: { $in: ids }, buildingId: { $ne: null } });

/**
 * Call it in an action that chooses the building itself when the request names none. While the residency service is
 * down, the write is let through, because the work in all other buildings must go on.
 * @param placeIds ids of buildings or units
 * @throws BuildingRetiredError
 */
export async function checkNotRetired(
  { actor, call }: Pick<ActionContext<never>, "actor" | "call">,
  placeIds: readonly string[],
): Promise<void> {
  const doubtfulIds = placeIds.filter((id) => !hasEndingRole(actor, id));
  if (doubtfulIds.length === 0) return;
  const reader = createTolerantReader(call);
  const result = await reader.get("residency.isRetired", { placeIds: doubtfulIds });
  if (result?.isRetired) throw new BuildingRetiredError();
}

/** @throws BuildingRetiredError if the request is a write that its building no longer accepts */
export async function checkWritable(
  { rest, worksWhenRetired }: ActionDef,
  context: ActionContext<never>,
  sources: BuildingSources = {},
): Promise<void> {
  const params = context.params as never;
  if (!context.actorOrNull || !rest || rest.method === "GET") return;
  if (
    typeof worksWhenRetired === "function" ? worksWhenRetired(params) : worksWhenRetired
  )
    return;
  await checkNotRetired(
    context,
    await loadPlaceIds(context.store.db, rest.path, params, sources),
  );
}
