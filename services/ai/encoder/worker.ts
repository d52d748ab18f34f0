/** The entry point of the language model's worker thread. It loads the model when the first text arrives. */
import type { Embed, Embedding } from "./embedding.ts";
import { loadModel } from "./runtime.ts";

let model: Embed | undefined;

export async function embed(folder: string, text: string): Promise<Embedding> {
  model ??= await loadModel(folder);
  return model(text);
}
