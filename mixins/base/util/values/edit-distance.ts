/**
 * Returns the edit distance between two words, in which swapping two adjacent letters counts as one edit. It stops
 * early and returns `limit` + 1 once the distance must exceed `limit`.
 */
export function computeEditDistance(a: string, b: string, limit: number): number {
  if (Math.abs(a.length - b.length) > limit) return limit + 1;
  const rows: number[][] = [Array.from({ length: b.length + 1 }, (_, index) => index)];
  for (let i = 1; i <= a.length; i++) {
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const getDistance = (r: number, c: number): number =>
        (r === i ? row[c] : rows[r]?.[c]) ?? 0;
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const replaceCost = getDistance(i - 1, j - 1) + (a[i - 1] === b[j - 1] ? 0 : 1);
      const minCost = Math.min(
        getDistance(i - 1, j) + 1,
        getDistance(i, j - 1) + 1,
        replaceCost,
      );
      row.push(isSwap ? Math.min(minCost, getDistance(i - 2, j - 2) + 1) : minCost);
    }
    if (Math.min(...row) > limit) return limit + 1;
    rows.push(row);
  }
  return rows[a.length]?.[b.length] ?? limit + 1;
}
