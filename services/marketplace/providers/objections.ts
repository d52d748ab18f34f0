/**
 * An objection records that one building has suspended or rejected a provider. It applies only in that building, and
 * managers of other buildings can neither lift it nor read its reason. The provider's overall status changes only when
 * no building is left to work in.
 */
import type { Filter } from "mongodb";
import { type Actor, isAdmin, isManagerOf } from "#shared/actor";
import type { Objection, ProviderDoc, ProviderStatus } from "./provider.ts";

type HasObjections = Pick<ProviderDoc, "objections">;

export const findObjection = (
  { objections = [] }: HasObjections,
  buildingId: string,
): Objection | undefined =>
  objections.find((objection) => objection.buildingId === buildingId);

/**
 * Returns the provider's objections (suspensions and rejections), with the decision added for each given building. A
 * building that already has an objection keeps it, with its original reason.
 */
export const withObjections = (
  provider: HasObjections,
  buildingIds: readonly string[],
  decision: Omit<Objection, "buildingId">,
): Objection[] => [
  ...(provider.objections ?? []),
  ...buildingIds
    .filter((id) => !findObjection(provider, id))
    .map((buildingId) => ({ buildingId, ...decision })),
];

export const withoutObjections = (
  { objections = [] }: HasObjections,
  buildingIds: readonly string[],
): Objection[] =>
  objections.filter(({ buildingId }) => !buildingIds.includes(buildingId));

/**
 * Returns whether the actor sees the suspensions and rejections of all buildings. Only the provider and administrators
 * do.
 */
const seesAllObjections = ({ userId }: ProviderDoc, actor: Actor): boolean =>
  userId === actor.userId || isAdmin(actor);

export const listVisibleObjections = (provider: ProviderDoc, actor: Actor): Objection[] =>
  (provider.objections ?? []).filter(
    ({ buildingId }) =>
      seesAllObjections(provider, actor) || isManagerOf(actor, buildingId),
  );

/**
 * Returns the provider's status and reason as the actor sees them. A manager whose building has suspended or rejected
 * the provider sees that decision instead of the overall status. The exception is a manager who has another building in
 * which the provider is still admitted.
 */
export function computeVisibleStatus(
  provider: ProviderDoc,
  actor: Actor,
): Pick<ProviderDoc, "status" | "reason"> {
  const { status, reason, admittedIds } = provider;
  if (seesAllObjections(provider, actor)) return { status, reason };
  const ownObjections = listVisibleObjections(provider, actor);
  const shownObjection =
    ownObjections.findLast((objection) => objection.status === "suspended") ??
    ownObjections.at(-1);
  const isStillAdmitted = admittedIds.some(
    (id) => isManagerOf(actor, id) && !findObjection(provider, id),
  );
  return shownObjection && !isStillAdmitted
    ? { status: shownObjection.status, reason: shownObjection.reason }
    : { status, reason: null };
}

/**
 * Builds the filter for providers that have `status` as the caller sees it. A manager sees their own buildings'
 * suspension or rejection instead of the overall status, so this filter must match `computeVisibleStatus`.
 * @param managedIds the buildings that the caller manages
 */
export function buildStatusFilter(
  status: ProviderStatus,
  actor: Actor,
  managedIds: string[],
): Filter<ProviderDoc> {
  if (isAdmin(actor) || managedIds.length === 0) return { status };
  const buildObjectionFilter = (objectionStatus: Objection["status"]) => ({
    userId: { $ne: actor.userId },
    objections: {
      $elemMatch: { buildingId: { $in: managedIds }, status: objectionStatus },
    },
    $expr: {
      $setIsSubset: [
        { $setIntersection: ["$admittedIds", managedIds] },
        { $ifNull: ["$objections.buildingId", []] },
      ],
    },
  });
  const [suspendedFilter, rejectedFilter] = [
    buildObjectionFilter("suspended"),
    buildObjectionFilter("rejected"),
  ];
  const overallStatusFilter = { status, $nor: [suspendedFilter, rejectedFilter] };
  if (status === "suspended") return { $or: [overallStatusFilter, suspendedFilter] };
  if (status === "rejected")
    return { $or: [overallStatusFilter, { ...rejectedFilter, $nor: [suspendedFilter] }] };
  return overallStatusFilter;
}
