/** Removes the hidden data from the files that earlier releases have stored. Several posts can share one file. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import { buildContentFilter, type FileDoc, getContentId } from "../files/files.ts";
import type { ContentDoc } from "../model.ts";
import { CONTENT_COLLECTIONS, files } from "../repository.ts";

export const fileCleaning = createFileCleaning<"community", FileDoc>({
  findRecord: (db, id) => files(db).findOne(buildContentFilter(id)),
  async findPaths(file, db) {
    const ids = await files(db).distinct("_id", buildContentFilter(getContentId(file)));
    return ids.map((id) => `/files/${id}`);
  },
  async updateRecord(tx, id, fields) {
    const records = await files(tx).find(buildContentFilter(id)).toArray();
    await files(tx).updateMany(buildContentFilter(id), { $set: fields });
    for (const { _id, subject } of records)
      if (subject)
        await tx
          .collection<ContentDoc>(CONTENT_COLLECTIONS[subject.type])
          .updateOne(
            { _id: subject.id, "files.id": _id },
            { $set: { "files.$.bytes": fields.bytes } },
          );
    return records[0] ?? null;
  },
});
