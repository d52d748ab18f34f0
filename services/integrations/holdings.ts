/**
 * What a manager holds in the integrations service. Rights are also checked at every use, but the old keys and endpoints
 * must not work again if the user gets the role back.
 */
import type { Holding } from "#shared/access/holdings";
import { disableEndpoints, endpoints, keys } from "./repository.ts";

export const holdings: Holding<"integrations">[] = [
  {
    kind: "api_key",
    need: "manage",
    async list(source, userIds) {
      const docs = await keys(source)
        .find({ ownerId: { $in: userIds } })
        .toArray();
      return docs.flatMap(({ _id: id, ownerId: userId, buildingIds }) =>
        buildingIds.map((buildingId) => ({ id, userId, buildingId })),
      );
    },
    async end(tx, { userId: ownerId, buildingId }) {
      await keys(tx).updateMany({ ownerId }, { $pull: { buildingIds: buildingId } });
      await keys(tx).deleteMany({ ownerId, buildingIds: { $size: 0 } });
    },
  },
  {
    kind: "webhook",
    need: "manage",
    async list(source, userIds) {
      const $or = [
        { ownerId: { $in: userIds } },
        { "secretBy.userId": { $in: userIds } },
      ];
      const docs = await endpoints(source).find({ status: "active", $or }).toArray();
      return docs.flatMap(({ _id: id, ownerId, secretBy, buildingIds }) =>
        userIds
          .filter((userId) => userId === ownerId || userId === secretBy?.userId)
          .flatMap((userId) =>
            buildingIds.map((buildingId) => ({ id, userId, buildingId })),
          ),
      );
    },
    async end(tx, { userId, buildingId: buildingIds }) {
      await disableEndpoints(tx, { buildingIds, ownerId: userId }, "owner_not_manager");
      await disableEndpoints(
        tx,
        { buildingIds, "secretBy.userId": userId },
        "secret_exposed",
      );
    },
  },
];
