/**
 * Rejects every write to a retired building, unless the action's contract has `worksWhenRetired`. Only actions with a
 * REST route are checked, so event handlers, timers and internal actions go on.
 */
import type { Db } from "mongodb";
import type { Store } from "#backbone";
import { type Actor, isManagerOf, type Role } from "#shared/actor";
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

type Caller = Pick<ActionContext<never>, "actor" | "call">;

/**
 * Returns the ids of the retired buildings among these places. While the residency service is down, iam's copy of the
 * list decides. If both are down, none counts as retired, because the work in all other buildings must go on.
 */
async function findRetiredIds(
  { actor, call }: Caller,
  allPlaceIds: readonly string[],
): Promise<string[]> {
  const placeIds = allPlaceIds.filter((id) => !hasEndingRole(actor, id));
  if (placeIds.length === 0) return [];
  const reader = createTolerantReader(call);
  const result =
    (await reader.get("residency.findRetired", { placeIds })) ??
    (await reader.get("iam.findRetired", { placeIds }));
  return result?.buildingIds ?? [];
}

/**
 * Call it in an action that chooses one of the caller's buildings itself when the request names none.
 * @throws BuildingRetiredError
 */
export async function checkNotRetired(caller: Caller, buildingId: string): Promise<void> {
  if ((await findRetiredIds(caller, [buildingId])).length > 0)
    throw new BuildingRetiredError();
}

const toRejectingStore = (store: Store<never>): Store<never> => ({
  db: store.db,
  inTransaction: (work, options) =>
    store.inTransaction(async (tx) => {
      await work(tx);
      throw new BuildingRetiredError();
    }, options),
});

/**
 * Returns the context in which the action may run. A retired building's managers are rejected at once. For anybody else
 * the action's own checks come first, and its transaction is rejected only at its end. So a former resident can't
 * comment on her ticket, while a stranger gets the same 404 as in any other building.
 * @throws BuildingRetiredError
 */
export async function guardRetired(
  { rest, access, worksWhenRetired }: ActionDef,
  context: ActionContext<never>,
  sources: BuildingSources = {},
): Promise<ActionContext<never>> {
  const { actorOrNull: actor, store } = context;
  const params = context.params as never;
  if (!actor || !rest || rest.method === "GET") return context;
  if (
    typeof worksWhenRetired === "function" ? worksWhenRetired(params) : worksWhenRetired
  )
    return context;
  const placeIds = await loadPlaceIds(store.db, rest.path, params, sources);
  const retiredIds = await findRetiredIds(context, placeIds);
  if (retiredIds.some((id) => isManagerOf(actor, id))) throw new BuildingRetiredError();
  // An action for staff or managers rejects strangers itself, and may go on with the caller's own buildings.
  return retiredIds.length > 0 && access === "user"
    ? { ...context, store: toRejectingStore(store) }
    : context;
}
