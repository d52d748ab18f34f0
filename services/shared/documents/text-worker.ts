/**
 * The worker thread that extracts the text of a PDF. It posts the lines page by page, so that the pages already read
 * are not lost if the thread is terminated.
 */
import { parentPort, workerData } from "node:worker_threads";
import { getDocumentProxy } from "unpdf";
import type { Line } from "./paragraphs.ts";

const { content, maxLength } = workerData as { content: Uint8Array; maxLength: number };

/**
 * The width above which a gap separates two table cells, as a multiple of the font size. Spaces between words are
 * narrower.
 */
const MIN_CELL_GAP = 1.8;

interface TextItem {
  str: string;
  width: number;
  transform: number[];
  hasEOL: boolean;
}

/**
 * Converts a piece of text from pdf.js to a line. Positions are measured along the text's own direction, so that a
 * rotated page is read like any other page.
 */
function toLine({ str: text, width, transform }: TextItem): Line {
  const [a = 1, b = 0, c = 0, d = 1, x = 0, y = 0] = transform;
  const angle = Math.atan2(b, a);
  const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
  const left = x * cos + y * sin;
  const size = Math.hypot(c, d) || 1;
  return { text, left, right: left + width, y: x * sin - y * cos, size, hasCells: false };
}

function groupIntoLines(items: readonly TextItem[]): Line[] {
  const lines: Line[] = [];
  let line: Line | undefined;
  /**
   * The length of the longest text item in the current line. That item sets the line's font size and vertical position,
   * so that a superscript or a bullet doesn't set them.
   */
  let longestItemLength = 0;
  for (const item of items) {
    const part = toLine(item);
    if (item.str.trim() === "") {
      if (line) line.text += item.str;
    } else if (line && Math.abs(part.y - line.y) < Math.max(line.size, part.size) * 0.8) {
      // A wide gap marks the line as a table row. A gap after at most five characters doesn't count, because it
      // probably follows the number of a list item.
      line.hasCells ||=
        part.left - line.right > MIN_CELL_GAP * line.size && line.text.length > 5;
      line.text += part.text;
      line.left = Math.min(line.left, part.left);
      line.right = Math.max(line.right, part.right);
      if (part.text.length > longestItemLength)
        Object.assign(line, { y: part.y, size: part.size });
      longestItemLength = Math.max(longestItemLength, part.text.length);
    } else {
      line = part;
      longestItemLength = part.text.length;
      lines.push(line);
    }
    if (item.hasEOL) line = undefined;
  }
  return lines;
}

const pdf = await getDocumentProxy(content);
let remainingLength = maxLength;
for (
  let pageNumber = 1;
  pageNumber <= pdf.numPages && remainingLength > 0;
  pageNumber++
) {
  const page = await pdf.getPage(pageNumber);
  const { items } = await page.getTextContent();
  const lines: Line[] = [];
  for (const line of groupIntoLines(items.filter((item) => "str" in item))) {
    if (remainingLength <= 0) break;
    lines.push({ ...line, text: line.text.trim().slice(0, remainingLength) });
    remainingLength -= line.text.length + 1;
  }
  parentPort?.postMessage(lines);
  page.cleanup();
}
process.exit(0);
