import type { HandlersOf } from "#backbone";
import { saveProvider } from "../providers/events.ts";
import { dismiss } from "../providers/model.ts";
import { providers } from "../repository.ts";

export const onRoleChanged = {
  /**
   * When a provider's role in a building is revoked, dismisses the provider there, so that they get no more requests.
   * The event is ignored if a decision in the marketplace caused the revocation (`followsAdmission`).
   */
  "user.role_changed": {
    when: ({ role, change, followsAdmission }) =>
      role === "provider" && change === "revoked" && !followsAdmission,
    handle: async ({ payload: { userId, buildingId, actorId } }, tx, { call }) => {
      const provider = await providers(tx).findOne({ userId });
      if (buildingId === null || provider?.status !== "verified") return;
      if (!provider.admittedIds.includes(buildingId)) return;
      // The event may be out of date, so the provider is dismissed only if they don't have the role again.
      const { allowed } = await call("iam.hasRole", {
        userId,
        buildingId,
        roles: ["provider"],
      });
      if (!allowed)
        await saveProvider(tx, provider, dismiss(provider, buildingId, tx.now), actorId);
    },
    batch: false,
  },
} satisfies HandlersOf<"marketplace">;
