/** Draws a trace as an SVG, with each span on a line below its parent. */
import type { TakenSpan } from "./peers/collector.ts";

const LINE = 18;
const LABEL = 460;
const BARS = 620;
const MARGIN = 12;
const COLOURS = ["#2b6cb0", "#2f855a", "#b7791f", "#9b2c2c", "#6b46c1", "#2c7a7b"];

interface Line {
  span: TakenSpan;
  depth: number;
}

/** Orders parents before their children, and siblings by their start. */
function linesOf(spans: readonly TakenSpan[], parentId = "", depth = 0): Line[] {
  return spans
    .filter((span) => span.parentId === parentId)
    .sort((a, b) => a.from - b.from)
    .flatMap((span) => [{ span, depth }, ...linesOf(spans, span.id, depth + 1)]);
}

const escaped = (text: string): string =>
  text.replace(/[&<>"]/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** @param spans must include the root span */
export function waterfall(spans: readonly TakenSpan[]): string {
  const lines = linesOf(spans);
  const from = Math.min(...spans.map((span) => span.from));
  const length = Math.max(...spans.map((span) => span.to)) - from;
  const services = [...new Set(lines.map(({ span }) => span.service))];
  const width = MARGIN * 2 + LABEL + BARS + 60;
  const height = MARGIN * 2 + (lines.length + 1) * LINE;
  const rows = lines.map(({ span, depth }, index) => {
    const y = MARGIN + (index + 1) * LINE;
    const x = MARGIN + LABEL + ((span.from - from) / length) * BARS;
    const bar = Math.max(2, ((span.to - span.from) / length) * BARS);
    const colour = COLOURS[services.indexOf(span.service) % COLOURS.length];
    const took = `${(span.to - span.from).toFixed(1)} ms`;
    const after = x + bar + 4;
    return [
      `<text x="${MARGIN + depth * 12}" y="${y + 12}"><tspan fill="${colour}" font-weight="600">${escaped(span.service)}</tspan> ${escaped(span.name)}</text>`,
      `<rect x="${x.toFixed(1)}" y="${y + 3}" width="${bar.toFixed(1)}" height="${LINE - 6}" rx="2" fill="${colour}"/>`,
      `<text x="${after.toFixed(1)}" y="${y + 12}" fill="#555">${took}</text>`,
    ].join("\n");
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="11" fill="#222">
<title>Trace of ${escaped(lines[0]?.span.name ?? "")}</title>
<rect width="100%" height="100%" fill="#fff"/>
<text x="${MARGIN}" y="${MARGIN + 10}" font-weight="600">${lines.length} spans in ${length.toFixed(0)} ms</text>
${rows.join("\n")}
</svg>
`;
}
