import type { Handle, HandlersOf } from "#backbone";
import { createLeavingHandler } from "#shared/access/holdings";
import { holdings } from "../holdings.ts";
import { saveProvider } from "../providers/events.ts";
import { dismiss } from "../providers/model.ts";
import { providers } from "../repository.ts";

/**
 * When a provider's role in a building is revoked, dismisses the provider there, so that they get no more requests. The
 * event is ignored if a decision in the marketplace caused the revocation (`followsAdmission`).
 */
const endAdmission: Handle<"user.role_changed", "marketplace"> = async (
  { payload: { userId, buildingId, actorId, role, change, followsAdmission } },
  tx,
  { call },
) => {
  if (role !== "provider" || change !== "revoked" || followsAdmission) return;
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
};

const leaving = createLeavingHandler(holdings);

export const onLeaving = {
  "resident.unverified": leaving,
  "user.role_changed": {
    async handle(event, tx, tools) {
      await leaving.handle(event, tx, tools);
      await endAdmission(event, tx, tools);
    },
    batch: false,
  },
} satisfies HandlersOf<"marketplace">;
