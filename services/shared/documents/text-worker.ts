/**
 * The thread of text-of-pdf.ts. It sends the lines page by page, so that pages already read are kept if it is
 * terminated.
 */
import { parentPort, workerData } from "node:worker_threads";
import { getDocumentProxy } from "unpdf";
import type { Line } from "./paragraphs.ts";

const { content, maxLength } = workerData as { content: Uint8Array; maxLength: number };

/** In font sizes. No space between two words is wider. */
const CELL_GAP = 1.8;

interface Run {
  str: string;
  width: number;
  transform: number[];
  hasEOL: boolean;
}

/** Measures along the run's own direction, so that a rotated page reads like any other. */
function toLine({ str: text, width, transform }: Run): Line {
  const [a = 1, b = 0, c = 0, d = 1, x = 0, y = 0] = transform;
  const angle = Math.atan2(b, a);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const left = x * cos + y * sin;
  const size = Math.hypot(c, d) || 1;
  return { text, left, right: left + width, y: x * sin - y * cos, size, hasCells: false };
}

function groupRuns(runs: readonly Run[]): Line[] {
  const lines: Line[] = [];
  let line: Line | undefined;
  /** The longest run gives a line its size and height, not a raised number or a bullet. */
  let longest = 0;
  for (const run of runs) {
    const part = toLine(run);
    if (run.str.trim() === "") {
      if (line) line.text += run.str;
    } else if (line && Math.abs(part.y - line.y) < Math.max(line.size, part.size) * 0.8) {
      // The gap behind the number of an item is none between cells.
      line.hasCells ||=
        part.left - line.right > CELL_GAP * line.size && line.text.length > 5;
      line.text += part.text;
      line.left = Math.min(line.left, part.left);
      line.right = Math.max(line.right, part.right);
      if (part.text.length > longest) Object.assign(line, { y: part.y, size: part.size });
      longest = Math.max(longest, part.text.length);
    } else {
      line = part;
      longest = part.text.length;
      lines.push(line);
    }
    if (run.hasEOL) line = undefined;
  }
  return lines;
}

const pdf = await getDocumentProxy(content);
let room = maxLength;
for (let number = 1; number <= pdf.numPages && room > 0; number++) {
  const page = await pdf.getPage(number);
  const { items } = await page.getTextContent();
  const lines: Line[] = [];
  for (const line of groupRuns(items.filter((item) => "str" in item))) {
    if (room <= 0) break;
    lines.push({ ...line, text: line.text.trim().slice(0, room) });
    room -= line.text.length + 1;
  }
  parentPort?.postMessage(lines);
  page.cleanup();
}
process.exit(0);
