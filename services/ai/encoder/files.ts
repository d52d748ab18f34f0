/** Describes the files of the local language model, which `npm run model` installs. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";

export const MODEL_NAME = "paraphrase-multilingual-MiniLM-L12-v2";
/**
 * The version of the files' format, which is part of their folder's name. Increase it when the content of the files
 * changes.
 */
const FORMAT_VERSION = 1;

export const FILES = {
  graph: "encoder.onnx",
  /**
   * The table of token vectors. Each token has one row: a scale factor as a 32-bit float, followed by the vector as
   * signed bytes.
   */
  tokens: "tokens.bin",
  /** A text file with one line for each token: the token's text, a tab, and the logarithm of its probability. */
  vocabulary: "vocabulary.tsv",
} as const;

/** The number of dimensions of a token's vector. */
export const VECTOR_DIMENSIONS = 384;
export const SCALE_BYTES = 4;
export const ROW_BYTES = SCALE_BYTES + VECTOR_DIMENSIONS;

/** Returns the absolute path of the folder for the model's files, or null if the model is turned off. */
export function findModelFolder(
  { AI_MODEL_DIR, DATA_DIR }: { AI_MODEL_DIR: string; DATA_DIR: string },
  workDir: string = process.cwd(),
): string | null {
  if (AI_MODEL_DIR === "off") return null;
  const parent = AI_MODEL_DIR || join(DATA_DIR, "model");
  return resolve(workDir, parent, `${MODEL_NAME}.${FORMAT_VERSION}`);
}

export const isInstalled = (folder: string): boolean =>
  Object.values(FILES).every((name) => existsSync(join(folder, name)));
