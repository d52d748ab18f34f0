/** What operators ask about bulk operations. */

import type { Filter } from "mongodb";
import type { Static } from "typebox";
import { DEFAULT_LIMIT, decodeCursor, toPage } from "../../contracts/schema/paging.ts";
import { consumerOf } from "../../dead-letters/dead-letter.ts";
import { findPage } from "../../mongo/find-page.ts";
import { ownCollection } from "../../mongo/own-collection.ts";
import { groupBy } from "../../util/values/tables.ts";
import { gatherFrom } from "../gather.ts";
import { defineCommand } from "./command.ts";
import {
  type BulkDoc,
  CHUNKS,
  type ChunkDoc,
  type ChunkLetter,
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
import { countMatching, sumOf } from "./tally.ts";
import { bulkView } from "./views.ts";

const KEY = /^.+#\d{5}$/;

interface Row extends ChunkLetter {
  /** `{chunk}#{position}`, which sorts by selection order. */
  _id: string;
}

/** In selection order, with the current status from the owning service. */
export const listBulkLetters = defineCommand(
  BulkLettersParams,
  async ({ params, store, owners }) => {
    const { id, outcome, cursor, limit = DEFAULT_LIMIT } = params;
    await findBulk(store.db, id);
    const after = cursor === undefined ? null : decodeCursor(cursor, KEY);
    const [chunk = ""] = after?.split("#") ?? [];
    const place = {
      $concat: [
        "$_id",
        "#",
        { $substrBytes: [{ $toString: { $add: ["$place", 100_000] } }, 1, 5] },
      ],
    };
    const rows = await ownCollection<ChunkDoc>(store.db, CHUNKS)
      .aggregate<Row>([
        { $match: { operationId: id, ...(after !== null && { _id: { $gte: chunk } }) } },
        { $sort: { _id: 1 } },
        { $unwind: { path: "$letters", includeArrayIndex: "place" } },
        { $replaceWith: { $mergeObjects: ["$letters", { _id: place }] } },
        {
          $match: {
            ...(after !== null && { _id: { $gt: after } }),
            ...(outcome && { outcome }),
          },
        },
        { $limit: limit + 1 },
      ])
      .toArray();
    const shown = groupBy(rows.slice(0, limit), (row) => consumerOf(row.id) ?? "");
    const { answers } = await gatherFrom([...shown.keys()], (service) =>
      owners.ask(service, "statuses", {
        ids: (shown.get(service) ?? []).map((row) => row.id),
      }),
    );
    const statuses = new Map(
      answers.flatMap(({ items }) => items.map((one) => [one.id, one.status])),
    );
    return toPage(rows, limit, ({ id: letter, outcome: came, code, message }) => ({
      id: letter,
      consumer: consumerOf(letter) ?? "",
      outcome: came,
      code,
      message,
      status: statuses.get(letter) ?? null,
    }));
  },
);

export const listBulk = defineCommand(
  ListBulkParams,
  ({ params: { verb, status, ...page }, store }) => {
    const filter: Filter<BulkDoc> = { ...(verb && { verb }), ...(status && { status }) };
    return findPage(ownCollection<BulkDoc>(store.db, OPERATIONS), filter, page, bulkView);
  },
);

/** Includes the results of replays, which the owning services know. */
export const showBulk = defineCommand(
  ById,
  async ({ params: { id }, store, owners }): Promise<Static<typeof BulkDetail>> => {
    const operation = await findBulk(store.db, id);
    const view = bulkView(operation);
    if (operation.dryRun) return { ...view, became: null };
    const services = operation.shares.map(({ service }) => service);
    const { answers, unavailable } = await gatherFrom(services, (service) =>
      owners.ask(service, "tally", { operationId: id }),
    );
    const became = sumOf(answers);
    return {
      ...view,
      became,
      unavailable: [...new Set([...view.unavailable, ...unavailable])],
    };
  },
);

/** Returns the time of the count, which callers pass to a bulk operation so that it selects the same letters. */
export const countDeadLetters = defineCommand(
  CountParams,
  async ({ params, now, owners }) => {
    const { until = now.toISOString(), status = "open", ...rest } = params;
    const filter = { ...rest, status };
    const { services, unavailable } = await countMatching(owners, { filter, until });
    return {
      count: services.reduce((sum, { count }) => sum + count, 0),
      until,
      services,
      unavailable,
    };
  },
);
