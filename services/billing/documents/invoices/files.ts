/**
 * Stores the PDF and XML files of invoices. They are written in the transaction that issues the invoice, so every
 * numbered invoice has its files.
 */
import { createHash } from "node:crypto";
import type { Readable } from "node:stream";
import type { Db } from "mongodb";
import { createFileStore, type NewFile } from "#shared/files/stored-files";
import type { StoredFile } from "./model.ts";

const documents = createFileStore("documents");
export const { store: storeFiles, ensureIndexes: ensureFileIndexes } = documents;
export type { NewFile };

export const toStoredFile = ({ id, content }: NewFile): StoredFile => ({
  id,
  bytes: content.length,
  sha256: createHash("sha256").update(content).digest("hex"),
});

export const openFile = (db: Db, { id }: StoredFile): Readable => documents.open(db, id);
