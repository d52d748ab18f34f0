/** Draws a result as an SVG, with a bar for each variant's median and a mark for each round. */
import { number } from "./number.ts";
import { type BenchResult, figure } from "./summary.ts";

/** The average width of a letter in a label. */
const LETTER = 6.5;
const VALUE = 110;
const ROW = 26;
const TOP = 34;
const BARS = 360;

const escaped = (text: string): string =>
  text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");

/** Plots the first metric, in colours that are legible on light and dark pages. */
export function plot({ id, units, medians, rounds }: BenchResult): string {
  const [metric = ""] = Object.keys(units);
  const rows = Object.entries(medians).flatMap(([variant, metrics]) => {
    const value = metrics[metric];
    const values = rounds
      .map((round) => figure(round, variant, metric))
      .filter((one) => !Number.isNaN(one));
    return value === undefined || Number.isNaN(value) ? [] : [{ variant, value, values }];
  });
  const most = Math.max(1e-9, ...rows.flatMap(({ values }) => values));
  const longest = Math.max(0, ...rows.map(({ variant }) => variant.length));
  const labelWidth = Math.max(250, Math.ceil(longest * LETTER));
  const width = labelWidth + BARS + VALUE;
  const height = TOP + rows.length * ROW + 8;
  const x = (value: number): number =>
    Math.round((labelWidth + (value / most) * BARS) * 10) / 10;
  const bars = rows.map(({ variant, value, values }, index) => {
    const y = TOP + index * ROW;
    const marks = values
      .map((one) => `<line x1="${x(one)}" x2="${x(one)}" y1="${y + 1}" y2="${y + 17}"/>`)
      .join("");
    return [
      `<text x="${labelWidth - 8}" y="${y + 13}" text-anchor="end">${escaped(variant)}</text>`,
      `<rect x="${labelWidth}" y="${y}" width="${Math.max(1, x(value) - labelWidth)}" height="18" rx="2" fill="#4f7cac"/>`,
      `<g stroke="#c96f2e" stroke-width="2">${marks}</g>`,
      `<text x="${width - VALUE + 8}" y="${y + 13}">${number(value)} ${escaped(units[metric] ?? "")}</text>`,
    ].join("");
  });
  const title = `${id}: ${metric}, ${units[metric] ?? ""}; bar: median, marks: rounds`;
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="sans-serif" font-size="12" fill="#808080">`,
    `<title>${escaped(title)}</title>`,
    `<text x="8" y="18" font-weight="bold">${escaped(title)}</text>`,
    ...bars,
    "</svg>\n",
  ].join("\n");
}
