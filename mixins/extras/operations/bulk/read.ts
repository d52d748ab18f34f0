/** The commands that read bulk operations, and the command that counts dead letters before an operation starts. */

import type { Filter } from "mongodb";
import type { Static } from "typebox";
import {
  DEFAULT_LIMIT,
  decodeCursor,
  toPage,
} from "../../../base/contracts/schema/paging.ts";
import { findPage } from "../../../base/mongo/find-page.ts";
import { libraryCollection } from "../../../base/mongo/library-collection.ts";
import { parseConsumer } from "../../../dead-letters/dead-letter.ts";
import { gatherFrom } from "../gather.ts";
import { defineCommand } from "./command.ts";
import {
  type BulkDoc,
  CHUNKS,
  type ChunkDoc,
  type ChunkItem,
  findBulk,
  OPERATIONS,
} from "./repository.ts";
import {
  type BulkDetail,
  BulkLettersParams,
  ById,
  CountParams,
  ListBulkParams,
} from "./schemas.ts";
import { countMatching, sumStatusCounts } from "./tally.ts";
import { toBulkView } from "./views.ts";

const CURSOR_PATTERN = /^.+#\d{5}$/;

interface Row extends ChunkItem {
  /** `{chunk id}#{position in the chunk}`, so the rows sort in the order in which the dead letters were selected. */
  _id: string;
}

/**
 * Returns a page of an operation's dead letters, in the order of their selection. Each has its outcome in the
 * operation, and its current status, which is fetched from the service that stores it.
 */
export const listBulkLetters = defineCommand(
  BulkLettersParams,
  async ({ params, store, deadLetterClient }) => {
    const { id, outcome, cursor, limit = DEFAULT_LIMIT } = params;
    await findBulk(store.db, id);
    const after = cursor === undefined ? null : decodeCursor(cursor, CURSOR_PATTERN);
    const [chunkId = ""] = after?.split("#") ?? [];
    const rowId = {
      $concat: [
        "$_id",
        "#",
        { $substrBytes: [{ $toString: { $add: ["$place", 100_000] } }, 1, 5] },
      ],
    };
    const rows = await libraryCollection<ChunkDoc>(store.db, CHUNKS)
      .aggregate<Row>([
        {
          $match: { operationId: id, ...(after !== null && { _id: { $gte: chunkId } }) },
        },
        { $sort: { _id: 1 } },
        { $unwind: { path: "$letters", includeArrayIndex: "place" } },
        { $replaceWith: { $mergeObjects: ["$letters", { _id: rowId }] } },
        {
          $match: {
            ...(after !== null && { _id: { $gt: after } }),
            ...(outcome && { outcome }),
          },
        },
        { $limit: limit + 1 },
      ])
      .toArray();
    const rowsByService = Map.groupBy(
      rows.slice(0, limit),
      (row) => parseConsumer(row.id) ?? "",
    );
    const { answers: responses } = await gatherFrom(
      [...rowsByService.keys()],
      (service) =>
        deadLetterClient.ask(service, "statuses", {
          ids: (rowsByService.get(service) ?? []).map((row) => row.id),
        }),
    );
    const statuses = new Map(
      responses.flatMap(({ items }) => items.map((item) => [item.id, item.status])),
    );
    return toPage(
      rows,
      limit,
      ({ id: deadLetterId, outcome: rowOutcome, code, message }) => ({
        id: deadLetterId,
        consumer: parseConsumer(deadLetterId) ?? "",
        outcome: rowOutcome,
        code,
        message,
        status: statuses.get(deadLetterId) ?? null,
      }),
    );
  },
);

export const listBulk = defineCommand(
  ListBulkParams,
  ({ params: { verb, status, ...page }, store }) => {
    const filter: Filter<BulkDoc> = { ...(verb && { verb }), ...(status && { status }) };
    return findPage(
      libraryCollection<BulkDoc>(store.db, OPERATIONS),
      filter,
      page,
      toBulkView,
    );
  },
);

/**
 * Returns a bulk operation. Its field `became` counts the changed dead letters by their current status, which shows
 * whether the replays have succeeded. These counts are fetched from the services that store the dead letters.
 */
export const showBulk = defineCommand(
  ById,
  async ({
    params: { id },
    store,
    deadLetterClient,
  }): Promise<Static<typeof BulkDetail>> => {
    const operation = await findBulk(store.db, id);
    const view = toBulkView(operation);
    if (operation.dryRun) return { ...view, became: null };
    const services = operation.shares.map(({ service }) => service);
    const { answers: responses, unavailable } = await gatherFrom(services, (service) =>
      deadLetterClient.ask(service, "tally", { operationId: id }),
    );
    const statusCounts = sumStatusCounts(responses);
    return {
      ...view,
      became: statusCounts,
      unavailable: [...new Set([...view.unavailable, ...unavailable])],
    };
  },
);

/**
 * Counts the dead letters that match a filter. The result includes the time of the count as `until`. A caller passes
 * that time to the bulk operation, so that dead letters that arrive later are not selected.
 */
export const countDeadLetters = defineCommand(
  CountParams,
  async ({ params, now, deadLetterClient }) => {
    const { until = now.toISOString(), status = "open", ...rest } = params;
    const filter = { ...rest, status };
    const { services, unavailable } = await countMatching(deadLetterClient, {
      filter,
      until,
    });
    return {
      count: services.reduce((sum, { count }) => sum + count, 0),
      until,
      services,
      unavailable,
    };
  },
);
