import type { Db } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { providers } from "../repository.ts";
import { withObjections } from "./objections.ts";
import type { ProviderDoc } from "./provider.ts";

/**
 * Earlier versions did not store who has suspended or rejected a provider. A suspension required a manager of all
 * buildings that had admitted them; otherwise it counts for every building to which they have applied.
 */
export async function ensureObjections(
  db: Db,
  logger: Pick<Logger, "info">,
): Promise<void> {
  for (const status of ["suspended", "rejected"] as const) {
    const convert = (provider: ProviderDoc) => {
      const { _id, version, admittedIds, buildingIds, reason } = provider;
      const decided = admittedIds.length > 0 ? admittedIds : buildingIds;
      const objections = withObjections(provider, decided, {
        status,
        reason: reason ?? "",
      });
      return {
        updateOne: { filter: { _id, version }, update: { $set: { objections } } },
      };
    };
    await upgradeDocuments(
      providers(db).find({ status, "objections.status": { $ne: status } }),
      (old) => providers(db).bulkWrite(old.map(convert)),
      logger,
    );
  }
}
