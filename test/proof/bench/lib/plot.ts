/** Draws a benchmark's result as an SVG bar chart. Each variant gets a bar for its median, and a mark for each round. */
import { formatNumber } from "./number.ts";
import { type BenchResult, getFigure } from "./summary.ts";

/** The average width of a character in a label, in pixels. */
const CHAR_WIDTH = 6.5;
const VALUE_WIDTH = 110;
const ROW_HEIGHT = 26;
const TOP_MARGIN = 34;
const MAX_BAR_WIDTH = 360;

const escapeXml = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

/** Returns the SVG chart of the result's first metric. Its colours are legible on both light and dark pages. */
export function plot({ id, units, medians, rounds }: BenchResult): string {
  const [metric = ""] = Object.keys(units);
  const rows = Object.entries(medians).flatMap(([variant, metrics]) => {
    const value = metrics[metric];
    const values = rounds
      .map((round) => getFigure(round, variant, metric))
      .filter((roundValue) => !Number.isNaN(roundValue));
    return value === undefined || Number.isNaN(value) ? [] : [{ variant, value, values }];
  });
  const maxValue = Math.max(1e-9, ...rows.flatMap(({ values }) => values));
  const maxLabelLength = Math.max(0, ...rows.map(({ variant }) => variant.length));
  const labelWidth = Math.max(250, Math.ceil(maxLabelLength * CHAR_WIDTH));
  const width = labelWidth + MAX_BAR_WIDTH + VALUE_WIDTH;
  const height = TOP_MARGIN + rows.length * ROW_HEIGHT + 8;
  const toX = (value: number): number =>
    Math.round((labelWidth + (value / maxValue) * MAX_BAR_WIDTH) * 10) / 10;
  const bars = rows.map(({ variant, value, values }, index) => {
    const y = TOP_MARGIN + index * ROW_HEIGHT;
    const marks = values
      .map(
        (roundValue) =>
          `<line x1="${toX(roundValue)}" x2="${toX(roundValue)}" y1="${y + 1}" y2="${y + 17}"/>`,
      )
      .join("");
    return [
      `<text x="${labelWidth - 8}" y="${y + 13}" text-anchor="end">${escapeXml(variant)}</text>`,
      `<rect x="${labelWidth}" y="${y}" width="${Math.max(1, toX(value) - labelWidth)}" height="18" rx="2" fill="#4f7cac"/>`,
      `<g stroke="#c96f2e" stroke-width="2">${marks}</g>`,
      `<text x="${width - VALUE_WIDTH + 8}" y="${y + 13}">${formatNumber(value)} ${escapeXml(units[metric] ?? "")}</text>`,
    ].join("");
  });
  const title = `${id}: ${metric}, ${units[metric] ?? ""}; bar: median, marks: rounds`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="12" fill="#808080">`,
    `<title>${escapeXml(title)}</title>`,
    `<text x="8" y="18" font-weight="bold">${escapeXml(title)}</text>`,
    ...bars,
    "</svg>\n",
  ].join("\n");
}
