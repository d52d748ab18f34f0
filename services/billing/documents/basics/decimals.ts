/**
 * Formats a fixed-point integer without division: `formatFixedPoint(1500, 3)` returns `1.500`. It does not access the
 * database.
 */
export function formatFixedPoint(value: number, digits: number): string {
  const text = String(value).padStart(digits + 1, "0");
  return `${text.slice(0, -digits)}.${text.slice(-digits)}`;
}
