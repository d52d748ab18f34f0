/** Turns the published BERT model into the files that the AI service runs, with a byte for each weight. */
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { FILES, ROW_BYTES, SCALE_BYTES, WIDTH } from "../../services/ai/encoder/files.ts";
import { Graph } from "./onnx.ts";
import { Safetensors } from "./safetensors.ts";

const LAYERS = 12;
const HEADS = 12;

export function convert(from: string, to: string): void {
  const tokenizer = JSON.parse(readFileSync(join(from, "tokenizer.json"), "utf8"));
  const vocabulary: [token: string, score: number][] = tokenizer.model.vocab;
  const write = (name: string, content: string | Uint8Array): void =>
    writeFileSync(join(to, name), content, { flush: true });
  write(FILES.vocabulary, vocabulary.map((entry) => entry.join("\t")).join("\n"));
  const file = openSync(join(from, "model.safetensors"), "r");
  try {
    const weights = new Safetensors(file);
    write(FILES.tokens, buildTokenTable(weights, vocabulary.length));
    write(FILES.graph, new Bert(weights).build());
  } finally {
    closeSync(file);
  }
}

/** Writes every `step`th byte of `target`. @returns the factor that restores the values */
function quantise(
  values: Float32Array,
  limit: number,
  target: Int8Array,
  step = 1,
): number {
  let peak = Number.EPSILON;
  for (let at = 0; at < values.length; at++)
    peak = Math.max(peak, Math.abs(values[at] as number));
  const scale = peak / limit;
  for (let at = 0; at < values.length; at++)
    target[at * step] = Math.round((values[at] as number) / scale);
  return scale;
}

function buildTokenTable(weights: Safetensors, tokens: number): Buffer {
  const table = Buffer.alloc(tokens * ROW_BYTES);
  let at = 0;
  for (const row of weights.rows("embeddings.word_embeddings.weight").take(tokens)) {
    table.writeFloatLE(
      quantise(row, 127, new Int8Array(table.buffer, at + SCALE_BYTES)),
      at,
    );
    at += ROW_BYTES;
  }
  return table;
}

/** The graph from the vectors of a text's tokens to its `Embedding`. */
class Bert extends Graph {
  readonly #weights: Safetensors;

  constructor(weights: Safetensors) {
    super();
    this.#weights = weights;
  }

  build(): Uint8Array {
    let state = this.#addAndNormalise("tokens", this.#positions("tokens"), "embeddings");
    let middle = state;
    for (let layer = 0; layer < LAYERS; layer++) {
      if (layer === LAYERS / 2) middle = state;
      state = this.#layer(state, `encoder.layer.${layer}`);
    }
    const pooled = [state, middle].map((tokens) =>
      this.apply("LpNormalization", [this.apply("ReduceMean", [tokens], { axes: [0] })]),
    );
    return this.encode("tokens", "embedding", this.apply("Concat", pooled, { axis: 1 }));
  }

  #positions(tokens: string): string {
    const segment = this.#weights.read("embeddings.token_type_embeddings.weight");
    const all = this.#weights
      .read("embeddings.position_embeddings.weight")
      .map((value, at) => value + (segment[at % WIDTH] as number));
    const table = this.constant(all, [all.length / WIDTH, WIDTH]);
    return this.apply("Slice", [
      table,
      this.integers(0, 0),
      this.apply("Shape", [tokens]),
    ]);
  }

  #layer(input: string, name: string): string {
    const output = (value: string, residual: string, part: string): string =>
      this.#addAndNormalise(this.#dense(value, `${part}.dense`), residual, part);
    const context = this.#attend(input, `${name}.attention.self`);
    const attended = output(context, input, `${name}.attention.output`);
    const wide = this.#dense(attended, `${name}.intermediate.dense`);
    return output(this.apply("Gelu@com.microsoft", [wide]), attended, `${name}.output`);
  }

  #attend(input: string, name: string): string {
    const size = WIDTH / HEADS;
    const project = (part: string, perm = [1, 0, 2]): string => {
      const all = this.#dense(input, `${name}.${part}`);
      const heads = this.apply("Reshape", [all, this.integers(-1, HEADS, size)]);
      return this.apply("Transpose", [heads], { perm });
    };
    const scores = this.apply("MatMul", [project("query"), project("key", [1, 2, 0])]);
    const scale = this.constant(Float32Array.of(size ** -0.5), []);
    const shares = this.apply("Softmax", [this.apply("Mul", [scores, scale])]);
    const heads = this.apply("MatMul", [shares, project("value")]);
    const tokens = this.apply("Transpose", [heads], { perm: [1, 0, 2] });
    return this.apply("Reshape", [tokens, this.integers(-1, WIDTH)]);
  }

  #dense(input: string, name: string): string {
    const rows = [...this.#weights.rows(`${name}.weight`)];
    const columns = (rows[0] as Float32Array).length;
    const transposed = new Int8Array(columns * rows.length);
    // Seven bits, because sums of products of eight saturate on some processors.
    const scales = Float32Array.from(rows, (row, at) =>
      quantise(row, 63, transposed.subarray(at), rows.length),
    );
    return this.apply("DynamicQuantizeMatMul@com.microsoft", [
      input,
      this.constant(transposed, [columns, rows.length]),
      this.constant(scales),
      "",
      this.constant(this.#weights.read(`${name}.bias`)),
    ]);
  }

  #addAndNormalise(a: string, b: string, name: string): string {
    const parameters = ["weight", "bias"].map((part) =>
      this.constant(this.#weights.read(`${name}.LayerNorm.${part}`)),
    );
    const sum = this.apply("Add", [a, b]);
    return this.apply("LayerNormalization", [sum, ...parameters], { epsilon: 1e-12 });
  }
}
