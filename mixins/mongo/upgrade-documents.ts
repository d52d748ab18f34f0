/** Converts documents in batches, for a migration (migrations.ts). `write` must change only outdated documents. */
import type { FindCursor } from "mongodb";
import type { Logger } from "../contracts/tools.ts";
import { inPages } from "../util/time/turns.ts";

const BATCH = 1_000;

/** @param old read only once, so that a document that can't be converted does not block the start */
export async function upgradeDocuments<D>(
  old: FindCursor<D>,
  write: (batch: readonly D[]) => Promise<unknown>,
  logger: Pick<Logger, "info">,
): Promise<void> {
  let upgraded = 0;
  for await (const batch of inPages(old, BATCH)) {
    await write(batch);
    upgraded += batch.length;
  }
  if (upgraded > 0)
    logger.info(
      `${old.namespace}: ${upgraded} documents of an earlier version converted`,
    );
}
