/** The files of the language model, as `npm run model` writes them. */
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";

export const MODEL_NAME = "paraphrase-multilingual-MiniLM-L12-v2";
/** Part of the folder's name. Raise it when the content of the files changes. */
const FORMAT = 1;

export const FILES = {
  graph: "encoder.onnx",
  /** A row for each token: its scale as a float, then its vector in signed bytes. */
  tokens: "tokens.bin",
  /** A line for each token: its text, a tab, and the logarithm of its probability. */
  vocabulary: "vocabulary.tsv",
} as const;

/** The length of a vector. */
export const WIDTH = 384;
export const SCALE_BYTES = 4;
export const ROW_BYTES = SCALE_BYTES + WIDTH;

/** @returns null if the model is turned off */
export function findModelFolder(
  { AI_MODEL_DIR, DATA_DIR }: { AI_MODEL_DIR: string; DATA_DIR: string },
  workDir: string = process.cwd(),
): string | null {
  if (AI_MODEL_DIR === "off") return null;
  const parent = AI_MODEL_DIR || join(DATA_DIR, "model");
  return resolve(workDir, parent, `${MODEL_NAME}.${FORMAT}`);
}

export const isInstalled = (folder: string): boolean =>
  Object.values(FILES).every((name) => existsSync(join(folder, name)));
