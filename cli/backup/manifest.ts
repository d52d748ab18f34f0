/**
 * Reads and writes `manifest.json`, which describes a backup and contains the checksums of its data files. The manifest
 * is in MongoDB's extended JSON, because index definitions may contain dates. Its own checksum is in `manifest.sha256`,
 * in the format of `sha256sum`.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BSON } from "mongodb";
import Type, { type Static } from "typebox";
import { getField } from "#backbone/basics";
import { compileCheck } from "#backbone/contracts";
import { StartError } from "../terminal/say.ts";

/**
 * The version of the backup format. Increase it for a change that the `restore` command of an earlier release can't
 * read.
 */
export const FORMAT_VERSION = 1;
const MANIFEST_FILE = "manifest.json";
const CHECKSUM_FILE = "manifest.sha256";

const Count = Type.Integer({ minimum: 0 });
const AnyObject = Type.Record(Type.String(), Type.Unknown());
/** The path of a data file. It must be relative, so that a manifest can't refer to files outside the backup's folder. */
const Path = Type.String({ pattern: "^[a-z]+/[\\w-][\\w.%-]*\\.bson\\.gz$" });

const FileSchema = Type.Object({
  path: Path,
  documents: Count,
  /** `bytes` is the size of the uncompressed BSON, and `storedBytes` is the size of the compressed file. */
  bytes: Count,
  storedBytes: Count,
  sha256: Type.String({ pattern: "^[0-9a-f]{64}$" }),
});

const CollectionSchema = Type.Object({
  name: Type.String({ minLength: 1 }),
  /** The options to pass to `createCollection`. */
  options: AnyObject,
  /** The index definitions to pass to `createIndexes`. The list includes the index on `_id`. */
  indexes: Type.Array(AnyObject),
  files: Type.Array(FileSchema),
});

const ManifestSchema = Type.Object({
  format: Type.Literal(FORMAT_VERSION),
  /** The version of Residents that took the backup. */
  product: Type.String({ pattern: "^\\d+\\.\\d+\\.\\d+" }),
  mongodb: Type.String(),
  prefix: Type.String(),
  /** The time of the snapshot in ISO 8601, to the second. `clusterTime` is the same time as a MongoDB timestamp. */
  at: Type.String({ pattern: "^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d" }),
  clusterTime: Type.Object({ t: Count, i: Count }),
  /** The duration of the backup in seconds. */
  took: Type.Number({ minimum: 0 }),
  services: Type.Record(
    Type.String({ pattern: "^[a-z]+$" }),
    Type.Array(CollectionSchema),
  ),
});

export type StoredFile = Static<typeof FileSchema>;
export type StoredCollection = Static<typeof CollectionSchema>;
export type Manifest = Static<typeof ManifestSchema>;

const validateManifest = compileCheck(ManifestSchema);
const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/**
 * Writes the manifest and its checksum. Call it after all data files are written, because a folder with a manifest
 * counts as a complete backup.
 */
export function writeManifest(folder: string, manifest: Manifest): void {
  const text = `${BSON.EJSON.stringify(manifest, undefined, 1, { relaxed: true })}\n`;
  const options = { mode: 0o600, flush: true };
  writeFileSync(join(folder, MANIFEST_FILE), text, options);
  writeFileSync(
    join(folder, CHECKSUM_FILE),
    `${sha256(text)}  ${MANIFEST_FILE}\n`,
    options,
  );
}

/**
 * Reads and validates the manifest of the backup in `folder`. Returns undefined if the folder has no manifest.
 * @throws StartError if the manifest is damaged or has a newer format
 */
export function readManifest(folder: string): Manifest | undefined {
  const text = readTextFile(join(folder, MANIFEST_FILE));
  if (text === undefined) return undefined;
  const damagedError = (problem: string): StartError =>
    new StartError(`${join(folder, MANIFEST_FILE)} ${problem}`, "take another backup");
  const value = tryParseJson(text);
  const format = getField(value, "format");
  if (typeof format === "number" && format > FORMAT_VERSION)
    throw new StartError(
      `The backup in ${folder} has format ${format}, but this version supports only up to ${FORMAT_VERSION}`,
      "restore it with the version that created it, or a later one",
    );
  if (value === undefined)
    throw damagedError("is damaged or incomplete: it is not valid JSON");
  if (readTextFile(join(folder, CHECKSUM_FILE))?.split(" ")[0] !== sha256(text))
    throw damagedError(`does not match ${CHECKSUM_FILE}: one of them is damaged`);
  const [fault] = validateManifest(value);
  if (fault) throw damagedError(`can't be read: ${fault.path}: ${fault.message}`);
  return value as Manifest;
}

function readTextFile(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (getField(error, "code") === "EACCES") throw error;
    return undefined;
  }
}

function tryParseJson(text: string): unknown {
  try {
    return BSON.EJSON.parse(text, { relaxed: true });
  } catch {
    return undefined;
  }
}

export const listStoredFiles = (collections: readonly StoredCollection[]): StoredFile[] =>
  collections.flatMap(({ files }) => files);

export function computeTotals(files: readonly StoredFile[]) {
  const sum = (field: "documents" | "bytes" | "storedBytes"): number =>
    files.reduce((total, file) => total + file[field], 0);
  return {
    documents: sum("documents"),
    bytes: sum("bytes"),
    storedBytes: sum("storedBytes"),
  };
}
