/** Extracts again the texts of documents without `hasParagraphs`, which were stored line by line. */
import { isDeepStrictEqual } from "node:util";
import { type JobKind, type Tx, untilDone } from "#backbone";
import type { DomainMigration } from "#shared/domain/parts";
import { publishDocumentChange } from "../documents/events.ts";
import { applyChanges } from "../documents/model.ts";
import {
  documents,
  extractChunks,
  type FileJobData,
  revisions,
  saveDocument,
} from "../documents/store.ts";

const REEXTRACT_JOB = "document-paragraphs";

/**
 * Schedules a new text extraction for the next document whose text is in the outdated format. Only one document is
 * scheduled at a time, so that a large archive doesn't delay other jobs.
 */
async function scheduleNextReextraction(
  tx: Tx<"residency">,
  afterId = "",
): Promise<void> {
  const next = await documents(tx).findOne(
    { _id: { $gt: afterId }, text: "found", hasParagraphs: { $exists: false } },
    { sort: { _id: 1 }, projection: { file: 1 } },
  );
  if (!next) return;
  const data = { documentId: next._id, fileId: next.file.id };
  await tx.schedule({ kind: REEXTRACT_JOB, key: data.fileId, data });
}

export const reextractOutdatedTexts: DomainMigration<"residency"> = (_db, _, store) =>
  store.inTransaction((tx) => scheduleNextReextraction(tx));

/**
 * The job that extracts a document's text again, as paragraphs instead of printed lines. It keeps `updatedAt`, because
 * the document has not changed for its readers.
 */
export const reextractTextJob: JobKind<"residency", FileJobData> = {
  kind: REEXTRACT_JOB,
  async run({ data: { documentId, fileId } }, { store: { db } }) {
    const revision = await revisions(db).findOne({ _id: fileId });
    const textChunks = revision ? await extractChunks(db, fileId, revision.bytes) : [];
    return async (tx) => {
      await scheduleNextReextraction(tx, documentId);
      const before = await documents(tx).findOne({ _id: documentId });
      // An empty result can mean that the extraction timed out. The old text is then kept.
      if (before?.file.id !== fileId || textChunks.length === 0) return;
      const isSame = isDeepStrictEqual(textChunks, before.pieces);
      const after = isSame
        ? before
        : applyChanges(before, { pieces: textChunks }, before.updatedAt);
      await saveDocument(tx, { ...after, hasParagraphs: true });
      if (!isSame) publishDocumentChange(tx, "document.text_found", after, before);
    };
  },
  ...untilDone,
};
