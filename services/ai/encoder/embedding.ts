/**
 * The numbers that represent a text: two concatenated unit vectors. The first comes from the model's last layer and
 * captures the meaning. The second comes from its middle layer and captures the wording.
 */
export type Embedding = Float32Array;
export type Embed = (text: string) => Promise<Embedding>;

export function dot(a: ArrayLike<number>, b: ArrayLike<number>, length: number): number {
  let sum = 0;
  for (let index = 0; index < length; index++)
    sum += (a[index] as number) * (b[index] as number);
  return sum;
}
