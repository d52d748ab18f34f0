import { hash } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Embed } from "../../../services/ai/encoder/embedding.ts";
import { loadModel } from "../../../services/ai/encoder/runtime.ts";

/**
 * Returns a function that embeds a text, and caches each embedding in a file under `cacheParent`. Computing the
 * embeddings takes nearly all the time of a training run, so later runs are much faster.
 */
export function createCachedEmbed(modelFolder: string, cacheParent: string): Embed {
  const folder = join(cacheParent, "embeddings", basename(modelFolder));
  mkdirSync(folder, { recursive: true });
  let model: Embed | undefined;
  return async (text) => {
    const path = join(folder, hash("sha256", text));
    if (existsSync(path))
      return new Float32Array(new Uint8Array(readFileSync(path)).buffer);
    model ??= await loadModel(modelFolder);
    const embedding = await model(text);
    writeFileSync(`${path}.${process.pid}`, embedding);
    renameSync(`${path}.${process.pid}`, path);
    return embedding;
  };
}
