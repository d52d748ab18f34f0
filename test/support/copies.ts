import { newId } from "#backbone/basics";
import type { World } from "../../proof/world/cluster.ts";

/** Reaches a limit quickly: copies a document that matches `filter` until `total` do. */
export async function copyUpTo(
  { client, env }: World,
  [service, collection]: [string, string],
  filter: object,
  total: number,
  uniqueFields: (index: number) => object = () => ({}),
): Promise<void> {
  const all = client
    .db(`${env.DB_PREFIX}_${service}`)
    .collection<{ _id: string }>(collection);
  const found = await all.find(filter).toArray();
  if (found.length === 0) throw new Error(`There is nothing to copy in ${collection}.`);
  await all.insertMany(
    Array.from({ length: total - found.length }, (_, index) => ({
      ...found[0],
      _id: newId(),
      ...uniqueFields(index),
    })),
  );
}
