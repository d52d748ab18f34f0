/**
 * A suspension or rejection holds in the buildings of whoever has decided it, and only they can lift it or read its
 * reason. The provider's own status follows when no building is left.
 */
import type { Filter } from "mongodb";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import type { Objection, ProviderDoc, ProviderStatus } from "./provider.ts";

type Objected = Pick<ProviderDoc, "objections">;

export const objectionIn = (
  { objections = [] }: Objected,
  buildingId: string,
): Objection | undefined => objections.find((one) => one.buildingId === buildingId);

/** A building that has objected already keeps its own reason. */
export const withObjections = (
  provider: Objected,
  buildingIds: readonly string[],
  decision: Omit<Objection, "buildingId">,
): Objection[] => [
  ...(provider.objections ?? []),
  ...buildingIds
    .filter((id) => !objectionIn(provider, id))
    .map((buildingId) => ({ buildingId, ...decision })),
];

export const withoutObjections = (
  { objections = [] }: Objected,
  buildingIds: readonly string[],
): Objection[] =>
  objections.filter(({ buildingId }) => !buildingIds.includes(buildingId));

/** Administrators and the provider see all. */
const seesAll = ({ userId }: ProviderDoc, actor: Actor): boolean =>
  userId === actor.userId || isAdmin(actor);

export const objectionsFor = (provider: ProviderDoc, actor: Actor): Objection[] =>
  (provider.objections ?? []).filter(
    ({ buildingId }) => seesAll(provider, actor) || isManagerOf(actor, buildingId),
  );

/** For managers, their own decision takes the place of the provider's status, unless they still employ the provider. */
export function standingFor(
  provider: ProviderDoc,
  actor: Actor,
): Pick<ProviderDoc, "status" | "reason"> {
  const { status, reason, admittedIds } = provider;
  if (seesAll(provider, actor)) return { status, reason };
  const own = objectionsFor(provider, actor);
  const latest = own.findLast((one) => one.status === "suspended") ?? own.at(-1);
  const employs = admittedIds.some(
    (id) => isManagerOf(actor, id) && !objectionIn(provider, id),
  );
  return latest && !employs
    ? { status: latest.status, reason: latest.reason }
    : { status, reason: null };
}

/** The same rule as a filter. @param managed the buildings that the caller manages */
export function havingStatus(
  status: ProviderStatus,
  actor: Actor,
  managed: string[],
): Filter<ProviderDoc> {
  if (isAdmin(actor) || managed.length === 0) return { status };
  const decided = (as: Objection["status"]) => ({
    userId: { $ne: actor.userId },
    objections: { $elemMatch: { buildingId: { $in: managed }, status: as } },
    $expr: {
      $setIsSubset: [
        { $setIntersection: ["$admittedIds", managed] },
        { $ifNull: ["$objections.buildingId", []] },
      ],
    },
  });
  const [suspended, rejected] = [decided("suspended"), decided("rejected")];
  const undecided = { status, $nor: [suspended, rejected] };
  if (status === "suspended") return { $or: [undecided, suspended] };
  if (status === "rejected")
    return { $or: [undecided, { ...rejected, $nor: [suspended] }] };
  return undecided;
}
