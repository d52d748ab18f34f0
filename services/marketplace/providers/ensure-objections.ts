import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { providers } from "../repository.ts";
import { withObjections } from "./objections.ts";
import type { ProviderDoc } from "./provider.ts";

/**
 * Migration that adds `objections`, the list of buildings that have suspended or rejected a provider. Earlier releases
 * stored only the provider's overall status.
 * A suspension then needed a manager of all buildings that had admitted the provider, so each of these buildings gets
 * an objection. If no building had admitted the provider, every building that the provider applied to gets an
 * objection.
 */
export async function ensureObjections(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  for (const status of ["suspended", "rejected"] as const) {
    const buildUpdate = (provider: ProviderDoc) => {
      const { _id, version, admittedIds, buildingIds, reason } = provider;
      const objectingIds = admittedIds.length > 0 ? admittedIds : buildingIds;
      const objections = withObjections(provider, objectingIds, {
        status,
        reason: reason ?? "",
      });
      return {
        updateOne: { filter: { _id, version }, update: { $set: { objections } } },
      };
    };
    await upgradeDocuments(
      providers(db).find({ status, "objections.status": { $ne: status } }),
      (batch) => providers(db).bulkWrite(batch.map(buildUpdate)),
      logger,
    );
  }
}
