/**
 * Formats a number for a table: 4805.2 becomes "4,805", 19.34 becomes "19.3", 0.912 becomes "0.91", and NaN becomes
 * "-".
 */
export const formatNumber = (value: number): string => {
  if (Number.isNaN(value)) return "-";
  return value >= 1_000
    ? Math.round(value).toLocaleString("en")
    : value >= 10
      ? value.toFixed(1)
      : value.toFixed(2);
};
