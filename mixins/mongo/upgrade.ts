/** Converts documents in batches, for a migration (migrations.ts). `write` must change only outdated documents. */
import type { FindCursor } from "mongodb";
import type { Logger } from "../contracts/tools.ts";

const BATCH = 1_000;

/** @param old read only once, so that a document that can't be converted does not block the start */
export async function upgradeDocuments<D>(
  old: FindCursor<D>,
  write: (batch: readonly D[]) => Promise<unknown>,
  logger: Pick<Logger, "info">,
): Promise<void> {
  let upgraded = 0;
  let batch: D[] = [];
  const flush = async (): Promise<void> => {
    await write(batch);
    upgraded += batch.length;
    batch = [];
  };
  for await (const document of old) {
    batch.push(document);
    if (batch.length === BATCH) await flush();
  }
  if (batch.length > 0) await flush();
  if (upgraded > 0)
    logger.info(
      `${old.namespace}: ${upgraded} documents of an earlier version converted`,
    );
}
