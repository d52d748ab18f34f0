import type { HandlersOf } from "#backbone";
import {
  findNoLongerManagedBuildings,
  revokesManagerRights,
} from "#shared/access/lost-rights";
import { findDisableReason } from "../owner-rights.ts";
import { disableEndpoint, endpoints, keys } from "../repository.ts";

export const onRoleChanged = {
  /**
   * When a user stops managing a building, removes that building from their API keys, and disables the webhook
   * endpoints that depend on their rights. Rights are also checked at every use, but without this handler the old keys
   * and endpoints would work again if the user got the role back.
   */
  "user.role_changed": {
    handle: async ({ payload }, tx, { call }) => {
      if (!revokesManagerRights(payload)) return;
      const { userId: ownerId } = payload;
      const ownKeys = await keys(tx).find({ ownerId }).toArray();
      const lostBuildingIds = await findNoLongerManagedBuildings(
        call,
        payload,
        ownKeys.flatMap((key) => key.buildingIds),
      );
      if (lostBuildingIds.length > 0) {
        await keys(tx).updateMany(
          { ownerId },
          { $pullAll: { buildingIds: lostBuildingIds } },
        );
        await keys(tx).deleteMany({ ownerId, buildingIds: { $size: 0 } });
      }
      const affectedEndpoints = await endpoints(tx)
        .find({ status: "active", $or: [{ ownerId }, { "secretBy.userId": ownerId }] })
        .toArray();
      for (const endpoint of affectedEndpoints) {
        const reason = await findDisableReason(
          { db: tx.db, call, now: tx.now },
          endpoint,
        );
        if (reason) await disableEndpoint(tx, endpoint._id, reason);
      }
    },
    batch: false,
  },
} satisfies HandlersOf<"integrations">;
