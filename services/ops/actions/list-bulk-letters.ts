import { DEFAULT_LIMIT, decodeCursor, toPage } from "#backbone/contracts";
import { consumerOf, gatherFrom } from "#backbone/operations";
import { implement } from "#shared/domain/implement";
import { CHUNKS, type ChunkDoc, type ChunkLetter, findBulk } from "../bulk/repository.ts";
import { ask } from "../owners.ts";

const KEY = /^.+#\d{5}$/;

interface Row extends ChunkLetter {
  /** `{chunk}#{position}`, which sorts by selection order. */
  _id: string;
}

/** In selection order, with the current status from the owning service. */
export const listBulkLetters = implement(
  "ops.listBulkLetters",
  async ({ params, store, ...asking }) => {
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
    const rows = await store.db
      .collection<ChunkDoc>(CHUNKS)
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
    const shown = Map.groupBy(rows.slice(0, limit), (row) => consumerOf(row.id) ?? "");
    const { answers } = await gatherFrom([...shown.keys()], (service) =>
      ask(asking, service, "statuses", {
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
