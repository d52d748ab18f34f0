import type { Filter } from "mongodb";
import { NotFoundError } from "#backbone/basics";
import { type Actor, belongsTo, isAdmin, isManagerOf } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { placesOf } from "../listings/model.ts";
import { viewProvider } from "../providers/model.ts";
import { havingStatus } from "../providers/objections.ts";
import type { ProviderDoc } from "../providers/provider.ts";

export const listProviders = implement(
  "marketplace.listProviders",
  async ({ params, actor, reads }) => {
    const { buildingId, status, mine } = params;
    const managed = (placesOf(actor) ?? []).filter((id) => isManagerOf(actor, id));
    const filter = {
      $and: [
        visible(actor, buildingId),
        mine ? { userId: actor.userId } : {},
        status === undefined ? {} : havingStatus(status, actor, managed),
      ],
    };
    return reads.page(filter, params, (doc: ProviderDoc) => viewProvider(doc, actor));
  },
);

/** The permission filter of the query. @throws NotFoundError unless it is one of the caller's buildings */
function visible(actor: Actor, buildingId: string | undefined): Filter<ProviderDoc> {
  if (buildingId !== undefined) {
    if (isManagerOf(actor, buildingId)) return { buildingIds: buildingId };
    if (belongsTo(actor, buildingId)) return workingIn(buildingId);
    throw new NotFoundError("The building");
  }
  if (isAdmin(actor)) return {};
  const places = placesOf(actor) ?? [];
  const managed = places.filter((id) => isManagerOf(actor, id));
  return {
    $or: [
      { userId: actor.userId },
      ...places.map(workingIn),
      { buildingIds: { $in: managed } },
    ],
  };
}

const workingIn = (buildingId: string): Filter<ProviderDoc> => ({
  admittedIds: buildingId,
  status: "verified",
  "objections.buildingId": { $ne: buildingId },
});
