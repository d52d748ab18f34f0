/** Two unit vectors in a row: a text's meaning, from the model's last layer, and its wording, from the middle one. */
export type Embedding = Float32Array;
export type Embed = (text: string) => Promise<Embedding>;

export function dot(a: ArrayLike<number>, b: ArrayLike<number>, length: number): number {
  let sum = 0;
  for (let at = 0; at < length; at++) sum += (a[at] as number) * (b[at] as number);
  return sum;
}
