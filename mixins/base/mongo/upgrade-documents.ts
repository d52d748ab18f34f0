/** A helper for migrations that convert the documents of an earlier release. */
import type { FindCursor } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { inPages } from "../util/time/chunks.ts";

const BATCH_SIZE = 1_000;

/**
 * Passes the outdated documents to `write` in batches, and logs their number.
 * @param outdatedDocuments a cursor that is read only once, so that a document that can't be converted does not block
 * the start
 * @param write converts a batch. It must change only documents that are still outdated
 */
export async function upgradeDocuments<D>(
  outdatedDocuments: FindCursor<D>,
  write: (batch: readonly D[]) => Promise<unknown>,
  logger: Pick<Logger, "info">,
): Promise<void> {
  let upgradedCount = 0;
  for await (const batch of inPages(outdatedDocuments, BATCH_SIZE)) {
    await write(batch);
    upgradedCount += batch.length;
  }
  if (upgradedCount > 0)
    logger.info(
      `${outdatedDocuments.namespace}: ${upgradedCount} documents of an earlier version converted`,
    );
}
