/**
 * Converts the published BERT model into the files that the AI service runs. The large weight matrices are quantised to
 * one byte per weight.
 */
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  FILES,
  ROW_BYTES,
  SCALE_BYTES,
  VECTOR_DIMENSIONS,
} from "../../services/ai/encoder/files.ts";
import { Graph } from "./onnx.ts";
import { Safetensors } from "./safetensors.ts";

const LAYERS = 12;
const HEADS = 12;

export function convertModel(sourceDir: string, targetDir: string): void {
  const tokenizer = JSON.parse(readFileSync(join(sourceDir, "tokenizer.json"), "utf8"));
  const vocabulary: [token: string, score: number][] = tokenizer.model.vocab;
  const write = (name: string, content: string | Uint8Array): void =>
    writeFileSync(join(targetDir, name), content, { flush: true });
  write(FILES.vocabulary, vocabulary.map((entry) => entry.join("\t")).join("\n"));
  const file = openSync(join(sourceDir, "model.safetensors"), "r");
  try {
    const weights = new Safetensors(file);
    write(FILES.tokens, buildTokenTable(weights, vocabulary.length));
    write(FILES.graph, new Bert(weights).build());
  } finally {
    closeSync(file);
  }
}

/**
 * Scales `values` to integers between `-limit` and `limit`, and writes them to every `step`th byte of `target`. Returns
 * the factor by which the integers must be multiplied to restore the values.
 */
function quantise(
  values: Float32Array,
  limit: number,
  target: Int8Array,
  step = 1,
): number {
  let maxMagnitude = Number.EPSILON;
  for (let index = 0; index < values.length; index++)
    maxMagnitude = Math.max(maxMagnitude, Math.abs(values[index] as number));
  const scale = maxMagnitude / limit;
  for (let index = 0; index < values.length; index++)
    target[index * step] = Math.round((values[index] as number) / scale);
  return scale;
}

function buildTokenTable(weights: Safetensors, tokenCount: number): Buffer {
  const table = Buffer.alloc(tokenCount * ROW_BYTES);
  let offset = 0;
  for (const row of weights.rows("embeddings.word_embeddings.weight").take(tokenCount)) {
    table.writeFloatLE(
      quantise(row, 127, new Int8Array(table.buffer, offset + SCALE_BYTES)),
      offset,
    );
    offset += ROW_BYTES;
  }
  return table;
}

/**
 * Builds the ONNX graph of the BERT model. Its input is the vectors of a text's tokens, and its output is the text's
 * embedding.
 */
class Bert extends Graph {
  readonly #weights: Safetensors;

  constructor(weights: Safetensors) {
    super();
    this.#weights = weights;
  }

  build(): Uint8Array {
    let state = this.#addAndNormalise("tokens", this.#positions("tokens"), "embeddings");
    let middleState = state;
    for (let layer = 0; layer < LAYERS; layer++) {
      if (layer === LAYERS / 2) middleState = state;
      state = this.#layer(state, `encoder.layer.${layer}`);
    }
    const pooledVectors = [state, middleState].map((tokens) =>
      this.apply("LpNormalization", [this.apply("ReduceMean", [tokens], { axes: [0] })]),
    );
    return this.encode(
      "tokens",
      "embedding",
      this.apply("Concat", pooledVectors, { axis: 1 }),
    );
  }

  #positions(tokens: string): string {
    const segment = this.#weights.read("embeddings.token_type_embeddings.weight");
    const embeddings = this.#weights
      .read("embeddings.position_embeddings.weight")
      .map((value, index) => value + (segment[index % VECTOR_DIMENSIONS] as number));
    const table = this.constant(embeddings, [
      embeddings.length / VECTOR_DIMENSIONS,
      VECTOR_DIMENSIONS,
    ]);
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
    const attentionOutput = output(context, input, `${name}.attention.output`);
    const intermediate = this.#dense(attentionOutput, `${name}.intermediate.dense`);
    return output(
      this.apply("Gelu@com.microsoft", [intermediate]),
      attentionOutput,
      `${name}.output`,
    );
  }

  #attend(input: string, name: string): string {
    const headSize = VECTOR_DIMENSIONS / HEADS;
    const project = (part: string, perm = [1, 0, 2]): string => {
      const projection = this.#dense(input, `${name}.${part}`);
      const heads = this.apply("Reshape", [
        projection,
        this.integers(-1, HEADS, headSize),
      ]);
      return this.apply("Transpose", [heads], { perm });
    };
    const scores = this.apply("MatMul", [project("query"), project("key", [1, 2, 0])]);
    const scale = this.constant(Float32Array.of(headSize ** -0.5), []);
    const attentionWeights = this.apply("Softmax", [this.apply("Mul", [scores, scale])]);
    const heads = this.apply("MatMul", [attentionWeights, project("value")]);
    const tokens = this.apply("Transpose", [heads], { perm: [1, 0, 2] });
    return this.apply("Reshape", [tokens, this.integers(-1, VECTOR_DIMENSIONS)]);
  }

  #dense(input: string, name: string): string {
    const rows = [...this.#weights.rows(`${name}.weight`)];
    const columns = (rows[0] as Float32Array).length;
    const transposedWeights = new Int8Array(columns * rows.length);
    // The weights are quantised to 7 bits (±63), because sums of 8-bit products saturate on some processors.
    const scales = Float32Array.from(rows, (row, rowIndex) =>
      quantise(row, 63, transposedWeights.subarray(rowIndex), rows.length),
    );
    return this.apply("DynamicQuantizeMatMul@com.microsoft", [
      input,
      this.constant(transposedWeights, [columns, rows.length]),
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
