/**
 * Money arithmetic in integer minor units, such as cents. The parts of a split amount always add up to the whole. This
 * file does not access the database.
 */
/** The maximum for one payment, price or line, in minor units. */
export const MAX_AMOUNT = 99_999_999;
/** Rates and shares are in basis points: 10,000 is 100 %. */
export const BASIS_POINTS = 10_000;

/** Returns `amount * part / whole`, rounded half away from zero, without using floating-point numbers. */
export function computeShare(amount: number, part: number, whole: number): number {
  const [bigAmount, bigPart, bigWhole] = [
    BigInt(Math.abs(amount)),
    BigInt(part),
    BigInt(whole),
  ];
  const share = Number((2n * bigAmount * bigPart + bigWhole) / (2n * bigWhole));
  return amount < 0 && share !== 0 ? -share : share;
}

/**
 * Splits an amount by the largest remainder method, so that the parts add up exactly. Each part is rounded down, and
 * the leftover minor units go to the parts with the largest remainders. On a tie, the earlier part wins. For example,
 * 100 split by the weights 1, 1 and 1 gives 34, 33 and 33.
 * @param weights integers, of which at least one is above 0
 */
export function splitByWeights(amount: number, weights: readonly number[]): number[] {
  const totalWeight = weights.reduce((sum, weight) => sum + BigInt(weight), 0n);
  if (totalWeight <= 0n)
    throw new RangeError("Nothing is split by weights that are all 0.");
  const total = BigInt(Math.abs(amount));
  const shares = weights.map((weight, index) => {
    const weightedTotal = total * BigInt(weight);
    return {
      index,
      share: weightedTotal / totalWeight,
      rest: weightedTotal % totalWeight,
    };
  });
  const leftoverMinorUnits = Number(
    total - shares.reduce((sum, { share }) => sum + share, 0n),
  );
  const byRemainder = [...shares].sort((a, b) =>
    a.rest === b.rest ? a.index - b.index : a.rest > b.rest ? -1 : 1,
  );
  for (const entry of byRemainder.slice(0, leftoverMinorUnits)) entry.share += 1n;
  const sign = amount < 0 ? -1n : 1n;
  return shares.map(({ share }) => Number(sign * share));
}

/**
 * Returns the tax that is included in a gross amount.
 * @param rate the tax rate in basis points: 1900 is 19 %
 */
export const computeIncludedTax = (gross: number, rate: number): number =>
  computeShare(gross, rate, BASIS_POINTS + rate);
