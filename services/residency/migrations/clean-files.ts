/** Removes the hidden data from the documents that earlier releases have stored. */
import { createFileCleaning } from "#shared/files/migrations/clean-stored-files";
import type { RevisionDoc } from "../documents/model.ts";
import { documents, revisions } from "../documents/store.ts";

export const documentCleaning = createFileCleaning<"residency", RevisionDoc>({
  findRecord: (db, _id) => revisions(db).findOne({ _id }),
  findPaths: ({ documentId }) => [`/documents/${documentId}`],
  async updateRecord(tx, _id, { bytes, sha256 }) {
    const revision = await revisions(tx).findOneAndUpdate(
      { _id },
      { $set: { bytes, sha256 } },
    );
    if (revision)
      await documents(tx).updateOne(
        { _id: revision.documentId, "file.id": _id },
        { $set: { "file.bytes": bytes, "file.sha256": sha256 } },
      );
    return revision;
  },
});
