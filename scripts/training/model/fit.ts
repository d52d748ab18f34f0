/**
 * Trains a classifier by multinomial logistic regression with stochastic gradient descent. The training uses no random
 * numbers, so the same samples always give the same weights.
 */
import {
  type ClassifierWeights,
  predict,
} from "../../../services/ai/encoder/classifiers.ts";
import { dot, type Embedding } from "../../../services/ai/encoder/embedding.ts";

export interface Sample {
  embedding: Embedding;
  /** The index of the class to which the sample belongs. */
  classIndex: number;
}

const EPOCHS = 20;
const LEARNING_RATE = 0.002;
/**
 * The distance between two samples that are visited in a row. It is a prime larger than the number of samples, so each
 * epoch visits every sample once, in a shuffled order.
 */
const STRIDE = 1_000_003;

/**
 * Trains a classifier on the samples' embeddings. Returns one row for each class, with its weights followed by its
 * bias.
 * @param penalty the strength of the L2 regularisation, relative to the summed loss of all samples
 */
export function fitHead(
  samples: readonly Sample[],
  classCount: number,
  penalty: number,
): ClassifierWeights {
  const [{ embedding: firstEmbedding }] = samples as [Sample];
  const width = firstEmbedding.length;
  const average = (term: (value: number, index: number) => number): Float32Array =>
    firstEmbedding.map(
      (_, index) =>
        samples.reduce(
          (sum, { embedding }) => sum + term(embedding[index] as number, index),
          0,
        ) / samples.length,
    );
  // The dimensions differ greatly in their variance, so each dimension is standardised to a mean of 0 and a standard
  // deviation of 1.
  const means = average((value) => value);
  const centre = (value: number, index: number): number =>
    value - (means[index] as number);
  const deviations = average((value, index) => centre(value, index) ** 2).map(Math.sqrt);
  const scale = (value: number, index: number): number =>
    value / (deviations[index] || 1);
  const inputs = samples.map(({ embedding, classIndex }) => ({
    embedding: embedding.map(centre).map(scale),
    classIndex,
  }));

  const head = Array.from({ length: classCount }, () => new Float32Array(width + 1));
  const totalSteps = EPOCHS * inputs.length;
  for (let stepNumber = 0; stepNumber < totalSteps; stepNumber++) {
    const learningRate = LEARNING_RATE * (1 - stepNumber / totalSteps) ** 2;
    applyGradient(
      head,
      inputs[(stepNumber * STRIDE) % inputs.length] as Sample,
      learningRate,
      penalty / inputs.length,
    );
  }
  return head.map((row) => {
    const weights = row.slice(0, width).map(scale);
    return [...weights, (row[width] as number) - dot(weights, means, width)];
  });
}

function applyGradient(
  head: Float32Array[],
  { embedding, classIndex }: Sample,
  learningRate: number,
  decay: number,
): void {
  const probabilities = predict(head, embedding);
  const { length } = embedding;
  for (const [label, row] of head.entries()) {
    const change =
      learningRate * ((probabilities[label] as number) - Number(label === classIndex));
    for (let index = 0; index < length; index++)
      row[index] =
        (row[index] as number) * (1 - learningRate * decay) -
        change * (embedding[index] as number);
    row[length] = (row[length] as number) - change;
  }
}
