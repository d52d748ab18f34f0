/** Runs the model. It computes synchronously, so a node loads this file only in a worker thread. */
import { closeSync, openSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { env, InferenceSession, Tensor } from "onnxruntime-web";
import type { Embed, Embedding } from "./embedding.ts";
import { FILES, ROW_BYTES, SCALE_BYTES, WIDTH } from "./files.ts";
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

/** The table is four fifths of the model, and a text needs few of its rows, so it stays on disk. */
function readVectors(path: string, ids: readonly number[]): Tensor {
  const vectors = new Float32Array(ids.length * WIDTH);
  const row = Buffer.alloc(ROW_BYTES);
  const file = openSync(path, "r");
  try {
    for (const [place, id] of ids.entries()) {
      if (readSync(file, row, 0, ROW_BYTES, id * ROW_BYTES) < ROW_BYTES)
        throw new Error(`${path} is incomplete`);
      const scale = row.readFloatLE(0);
      for (let at = 0; at < WIDTH; at++)
        vectors[place * WIDTH + at] = row.readInt8(SCALE_BYTES + at) * scale;
    }
  } finally {
    closeSync(file);
  }
  return new Tensor("float32", vectors, [ids.length, WIDTH]);
}
