import { newId } from "#backbone/basics";
import type { World } from "#harness/cluster";

/**
 * Inserts copies of a document that matches `filter` until `total` documents match. Tests use it to reach a limit
 * without hundreds of requests.
 */
export async function copyUpTo(
  { client, env }: World,
  [service, collection]: [string, string],
  filter: object,
  total: number,
  uniqueFields: (index: number) => object = () => ({}),
): Promise<void> {
  const documents = client
    .db(`${env.DB_PREFIX}_${service}`)
    .collection<{ _id: string }>(collection);
  const found = await documents.find(filter).toArray();
  if (found.length === 0) throw new Error(`There is nothing to copy in ${collection}.`);
  await documents.insertMany(
    Array.from({ length: total - found.length }, (_, index) => ({
      ...found[0],
      _id: newId(),
      ...uniqueFields(index),
    })),
  );
}
