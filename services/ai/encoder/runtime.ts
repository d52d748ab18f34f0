/**
 * Runs the language model with ONNX Runtime. The computation blocks its thread, so the server loads this file only in a
 * worker thread.
 */
import { closeSync, openSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { env, InferenceSession, Tensor } from "onnxruntime-web";
import type { Embed, Embedding } from "./embedding.ts";
import { FILES, ROW_BYTES, SCALE_BYTES, VECTOR_DIMENSIONS } from "./files.ts";
import { createTokenizer } from "./tokenizer.ts";

export async function loadModel(folder: string): Promise<Embed> {
  env.wasm.numThreads = 1;
  const session = await InferenceSession.create(readFileSync(join(folder, FILES.graph)));
  const tokenize = createTokenizer(readFileSync(join(folder, FILES.vocabulary), "utf8"));
  return async (text) => {
    const tokens = readVectors(join(folder, FILES.tokens), tokenize(text));
    const { embedding } = await session.run({ tokens });
    return embedding?.data as Embedding;
  };
}

/**
 * Reads the vectors of the given tokens from the table on disk. The table is not kept in memory, because it makes up
 * four fifths of the model's size and a text needs only a few of its rows.
 */
function readVectors(path: string, ids: readonly number[]): Tensor {
  const vectors = new Float32Array(ids.length * VECTOR_DIMENSIONS);
  const row = Buffer.alloc(ROW_BYTES);
  const file = openSync(path, "r");
  try {
    for (const [tokenIndex, id] of ids.entries()) {
      if (readSync(file, row, 0, ROW_BYTES, id * ROW_BYTES) < ROW_BYTES)
        throw new Error(`${path} is incomplete`);
      const scale = row.readFloatLE(0);
      for (let dimension = 0; dimension < VECTOR_DIMENSIONS; dimension++)
        vectors[tokenIndex * VECTOR_DIMENSIONS + dimension] =
          row.readInt8(SCALE_BYTES + dimension) * scale;
    }
  } finally {
    closeSync(file);
  }
  return new Tensor("float32", vectors, [ids.length, VECTOR_DIMENSIONS]);
}
