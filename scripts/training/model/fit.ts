/** Multinomial logistic regression by stochastic gradient descent, without randomness. */
import { type Head, predict } from "../../../services/ai/encoder/classifiers.ts";
import { dot, type Embedding } from "../../../services/ai/encoder/embedding.ts";

export interface Sample {
  embedding: Embedding;
  /** The position of its class. */
  wanted: number;
}

const ROUNDS = 20;
const STEP = 0.002;
/** A prime above any number of samples. Stepping by it mixes them. */
const STRIDE = 1_000_003;

/** @param penalty on the squared weights, against the loss of all samples together */
export function fitHead(
  samples: readonly Sample[],
  classes: number,
  penalty: number,
): Head {
  const [{ embedding: first }] = samples as [Sample];
  const width = first.length;
  const average = (term: (value: number, at: number) => number): Float32Array =>
    first.map(
      (_, at) =>
        samples.reduce(
          (sum, { embedding }) => sum + term(embedding[at] as number, at),
          0,
        ) / samples.length,
    );
  // The dimensions differ much in their spread, so each is standardised.
  const means = average((value) => value);
  const centre = (value: number, at: number): number => value - (means[at] as number);
  const spreads = average((value, at) => centre(value, at) ** 2).map(Math.sqrt);
  const scale = (value: number, at: number): number => value / (spreads[at] || 1);
  const inputs = samples.map(({ embedding, wanted }) => ({
    embedding: embedding.map(centre).map(scale),
    wanted,
  }));

  const head = Array.from({ length: classes }, () => new Float32Array(width + 1));
  const turns = ROUNDS * inputs.length;
  for (let turn = 0; turn < turns; turn++) {
    const step = STEP * (1 - turn / turns) ** 2;
    learn(
      head,
      inputs[(turn * STRIDE) % inputs.length] as Sample,
      step,
      penalty / inputs.length,
    );
  }
  return head.map((row) => {
    const weights = row.slice(0, width).map(scale);
    return [...weights, (row[width] as number) - dot(weights, means, width)];
  });
}

function learn(
  head: Float32Array[],
  { embedding, wanted }: Sample,
  step: number,
  decay: number,
): void {
  const chances = predict(head, embedding);
  const { length } = embedding;
  for (const [label, row] of head.entries()) {
    const change = step * ((chances[label] as number) - Number(label === wanted));
    for (let at = 0; at < length; at++)
      row[at] =
        (row[at] as number) * (1 - step * decay) - change * (embedding[at] as number);
    row[length] = (row[length] as number) - change;
  }
}
