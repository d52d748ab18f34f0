/** Draws a trace as an SVG, with each span on a line below its parent. */
import type { ReceivedSpan } from "./peers/collector.ts";

const LINE_HEIGHT = 18;
const LABEL_WIDTH = 460;
const BARS_WIDTH = 620;
const MARGIN = 12;
const COLOURS = ["#2b6cb0", "#2f855a", "#b7791f", "#9b2c2c", "#6b46c1", "#2c7a7b"];

interface Line {
  span: ReceivedSpan;
  depth: number;
}

/** Orders parents before their children, and siblings by their start. */
function listLines(spans: readonly ReceivedSpan[], parentId = "", depth = 0): Line[] {
  return spans
    .filter((span) => span.parentId === parentId)
    .sort((a, b) => a.from - b.from)
    .flatMap((span) => [{ span, depth }, ...listLines(spans, span.id, depth + 1)]);
}

const escapeXml = (text: string): string =>
  text.replace(/[&<>"]/g, (character) => `&#${character.charCodeAt(0)};`);

/**
 * Returns a waterfall chart of the spans as SVG.
 * @param spans must include the root span
 */
export function waterfall(spans: readonly ReceivedSpan[]): string {
  const lines = listLines(spans);
  const from = Math.min(...spans.map((span) => span.from));
  const length = Math.max(...spans.map((span) => span.to)) - from;
  const services = [...new Set(lines.map(({ span }) => span.service))];
  const width = MARGIN * 2 + LABEL_WIDTH + BARS_WIDTH + 60;
  const height = MARGIN * 2 + (lines.length + 1) * LINE_HEIGHT;
  const rows = lines.map(({ span, depth }, index) => {
    const y = MARGIN + (index + 1) * LINE_HEIGHT;
    const x = MARGIN + LABEL_WIDTH + ((span.from - from) / length) * BARS_WIDTH;
    const bar = Math.max(2, ((span.to - span.from) / length) * BARS_WIDTH);
    const colour = COLOURS[services.indexOf(span.service) % COLOURS.length];
    const took = `${(span.to - span.from).toFixed(1)} ms`;
    const after = x + bar + 4;
    return [
      `<text x="${MARGIN + depth * 12}" y="${y + 12}"><tspan fill="${colour}" font-weight="600">${escapeXml(span.service)}</tspan> ${escapeXml(span.name)}</text>`,
      `<rect x="${x.toFixed(1)}" y="${y + 3}" width="${bar.toFixed(1)}" height="${LINE_HEIGHT - 6}" rx="2" fill="${colour}"/>`,
      `<text x="${after.toFixed(1)}" y="${y + 12}" fill="#555">${took}</text>`,
    ].join("\n");
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}" font-family="system-ui, sans-serif" font-size="11" fill="#222">
<title>Trace of ${escapeXml(lines[0]?.span.name ?? "")}</title>
<rect width="100%" height="100%" fill="#fff"/>
<text x="${MARGIN}" y="${MARGIN + 10}" font-weight="600">${lines.length} spans in ${length.toFixed(0)} ms</text>
${rows.join("\n")}
</svg>
`;
}
