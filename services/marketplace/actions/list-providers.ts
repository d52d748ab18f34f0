import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isAdmin, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { listMemberBuildings } from "../listings/model.ts";
import { viewProvider } from "../providers/model.ts";
import { buildStatusFilter } from "../providers/objections.ts";
import type { ProviderDoc } from "../providers/provider.ts";

export const listProviders = implement(
  "marketplace.listProviders",
  async ({ params, actor, reads }) => {
    const { buildingId, status, mine: onlyOwn } = params;
    const managedIds = (listMemberBuildings(actor) ?? []).filter((id) =>
      isManagerOf(actor, id),
    );
    const filter = {
      $and: [
        buildAccessFilter(actor, buildingId),
        onlyOwn ? { userId: actor.userId } : {},
        status === undefined ? {} : buildStatusFilter(status, actor, managedIds),
      ],
    };
    return reads.page(filter, params, (doc: ProviderDoc) => viewProvider(doc, actor));
  },
);

/**
 * Builds the filter for the providers that the caller may see. Members of a building see the providers who may work
 * there, and its managers see all providers who have applied.
 * @throws NotFoundError if the caller doesn't belong to the given building
 */
function buildAccessFilter(
  actor: Actor,
  buildingId: string | undefined,
): Filter<ProviderDoc> {
  if (buildingId !== undefined) {
    if (isManagerOf(actor, buildingId)) return { buildingIds: buildingId };
    if (belongsTo(actor, buildingId)) return buildWorkingFilter(buildingId);
    throw new NotFoundError("The building");
  }
  if (isAdmin(actor)) return {};
  const buildingIds = listMemberBuildings(actor) ?? [];
  const managedIds = buildingIds.filter((id) => isManagerOf(actor, id));
  return {
    $or: [
      { userId: actor.userId },
      ...buildingIds.map(buildWorkingFilter),
      { buildingIds: { $in: managedIds } },
    ],
  };
}

const buildWorkingFilter = (buildingId: string): Filter<ProviderDoc> => ({
  admittedIds: buildingId,
  status: "verified",
  "objections.buildingId": { $ne: buildingId },
});
