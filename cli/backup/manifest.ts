/**
 * The description of a backup, `manifest.json`, in extended JSON, because indexes may contain dates. `manifest.sha256`
 * has the format of `sha256sum`; the manifest contains the checksums of all other files.
 */
import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { BSON } from "mongodb";
import Type, { type Static } from "typebox";
import { partOf } from "#backbone/basics";
import { compileCheck } from "#backbone/contracts";
import { StartError } from "../terminal/say.ts";

/** Version of this format. Increase it for changes that an older `restore` can't read. */
export const FORMAT = 1;
const MANIFEST = "manifest.json";
const SUM = "manifest.sha256";

const Count = Type.Integer({ minimum: 0 });
const Any = Type.Record(Type.String(), Type.Unknown());
/** Relative, so that a manifest can't refer to files outside its folder. */
const Path = Type.String({ pattern: "^[a-z]+/[\\w-][\\w.%-]*\\.bson\\.gz$" });

const FileSchema = Type.Object({
  path: Path,
  documents: Count,
  /** Sizes of the BSON and of the compressed file. */
  bytes: Count,
  storedBytes: Count,
  sha256: Type.String({ pattern: "^[0-9a-f]{64}$" }),
});

const CollectionSchema = Type.Object({
  name: Type.String({ minLength: 1 }),
  /** Options for `createCollection`. */
  options: Any,
  /** Definitions for `createIndexes`, including that of `_id`. */
  indexes: Type.Array(Any),
  files: Type.Array(FileSchema),
});

const ManifestSchema = Type.Object({
  format: Type.Literal(FORMAT),
  /** Version of the program that wrote the data. */
  product: Type.String({ pattern: "^\\d+\\.\\d+\\.\\d+" }),
  mongodb: Type.String(),
  prefix: Type.String(),
  /** Time of the snapshot, ISO 8601 with seconds, and as MongoDB's cluster time. */
  at: Type.String({ pattern: "^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d" }),
  clusterTime: Type.Object({ t: Count, i: Count }),
  /** Seconds. */
  took: Type.Number({ minimum: 0 }),
  services: Type.Record(
    Type.String({ pattern: "^[a-z]+$" }),
    Type.Array(CollectionSchema),
  ),
});

export type StoredFile = Static<typeof FileSchema>;
export type StoredCollection = Static<typeof CollectionSchema>;
export type Manifest = Static<typeof ManifestSchema>;

const check = compileCheck(ManifestSchema);
const sha256 = (text: string): string => createHash("sha256").update(text).digest("hex");

/** Written last, so that a folder without it is not a backup. */
export function writeManifest(folder: string, manifest: Manifest): void {
  const text = `${BSON.EJSON.stringify(manifest, undefined, 1, { relaxed: true })}\n`;
  const options = { mode: 0o600, flush: true };
  writeFileSync(join(folder, MANIFEST), text, options);
  writeFileSync(join(folder, SUM), `${sha256(text)}  ${MANIFEST}\n`, options);
}

/** @returns undefined if the folder contains no backup @throws StartError */
export function readManifest(folder: string): Manifest | undefined {
  const text = textOf(join(folder, MANIFEST));
  if (text === undefined) return undefined;
  const damaged = (what: string): StartError =>
    new StartError(`${join(folder, MANIFEST)} ${what}`, "take another backup");
  const value = parsed(text);
  const format = partOf(value, "format");
  if (typeof format === "number" && format > FORMAT)
    throw new StartError(
      `The backup in ${folder} has format ${format}, but this version supports only up to ${FORMAT}`,
      "restore it with the version that created it, or a later one",
    );
  if (value === undefined)
    throw damaged("is damaged or incomplete: it is not valid JSON");
  if (textOf(join(folder, SUM))?.split(" ")[0] !== sha256(text))
    throw damaged(`does not match ${SUM}: one of them is damaged`);
  const [fault] = check(value);
  if (fault) throw damaged(`can't be read: ${fault.path}: ${fault.message}`);
  return value as Manifest;
}

function textOf(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (partOf(error, "code") === "EACCES") throw error;
    return undefined;
  }
}

function parsed(text: string): unknown {
  try {
    return BSON.EJSON.parse(text, { relaxed: true });
  } catch {
    return undefined;
  }
}

export const filesOf = (collections: readonly StoredCollection[]): StoredFile[] =>
  collections.flatMap(({ files }) => files);

export function sumOf(files: readonly StoredFile[]) {
  const sum = (of: "documents" | "bytes" | "storedBytes"): number =>
    files.reduce((all, file) => all + file[of], 0);
  return {
    documents: sum("documents"),
    bytes: sum("bytes"),
    storedBytes: sum("storedBytes"),
  };
}
