/** Money arithmetic in integer minor units. Splitting an amount never loses a unit. Pure. */
/** The maximum for one payment, price or line, in minor units. */
export const MAX_AMOUNT = 99_999_999;
/** Rates and shares are in basis points: 10,000 is 100 %. */
export const BASIS_POINTS = 10_000;

/** `amount * part / whole`, rounded half away from zero, without floating point. */
export function shareOf(amount: number, part: number, whole: number): number {
  const [a, p, w] = [BigInt(Math.abs(amount)), BigInt(part), BigInt(whole)];
  const share = Number((2n * a * p + w) / (2n * w));
  return amount < 0 && share !== 0 ? -share : share;
}

/**
 * Splits an amount by the largest remainder method, so that the parts add up exactly. Each share is rounded down, and
 * the leftover minor units go to the largest remainders; ties go to the first.
 * @param weights integers, not all 0
 */
export function split(amount: number, weights: readonly number[]): number[] {
  const whole = weights.reduce((sum, weight) => sum + BigInt(weight), 0n);
  if (whole <= 0n) throw new RangeError("Nothing is split by weights that are all 0.");
  const total = BigInt(Math.abs(amount));
  const shares = weights.map((weight, index) => {
    const exact = total * BigInt(weight);
    return { index, share: exact / whole, rest: exact % whole };
  });
  const left = Number(total - shares.reduce((sum, { share }) => sum + share, 0n));
  const byRest = [...shares].sort((a, b) =>
    a.rest === b.rest ? a.index - b.index : a.rest > b.rest ? -1 : 1,
  );
  for (const one of byRest.slice(0, left)) one.share += 1n;
  const sign = amount < 0 ? -1n : 1n;
  return shares.map(({ share }) => Number(sign * share));
}

/** The tax included in a gross amount. @param rate basis points: 1900 is 19 % */
export const taxWithin = (gross: number, rate: number): number =>
  shareOf(gross, rate, BASIS_POINTS + rate);
