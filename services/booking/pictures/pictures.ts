/** Stores the pictures of resources. Everybody who can see a resource gets a link to its picture. */
import type { Db } from "mongodb";
import { createPictureToken, type PictureDoc } from "#shared/files/inline-pictures";
import { loadFileSecret } from "#shared/files/links";
import { declareCollection } from "#shared/mongo/collection";
import { type BookableResourceDoc, viewResource } from "../resources/resource.ts";

export const pictures = declareCollection<PictureDoc>("pictures");

/** Returns a function that converts a resource for the API, including a signed link to its picture. */
export async function createResourceViewer({
  store,
  now,
}: {
  store: { db: Db };
  now: Date;
}) {
  const secret = await loadFileSecret(store.db);
  return (resource: BookableResourceDoc) => {
    const { _id, pictureTag: tag } = resource;
    const token = tag && createPictureToken(secret, { _id, tag }, now);
    return {
      ...viewResource(resource),
      ...(token && { pictureUrl: `/api/v1/resource-pictures/${token}` }),
    };
  };
}
