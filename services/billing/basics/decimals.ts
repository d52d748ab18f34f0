/** Formats a fixed-point integer without division: `pointed(1500, 3)` is `1.500`. Pure. */
export function pointed(value: number, digits: number): string {
  const text = String(value).padStart(digits + 1, "0");
  return `${text.slice(0, -digits)}.${text.slice(-digits)}`;
}
