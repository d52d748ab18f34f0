/** Creates the excerpt of a hit around the first match, as safe HTML. */
import { characterStart } from "#backbone/basics";
import { escapeHtml } from "#shared/text/html";
import { tokensOf } from "#shared/text/words";

const LENGTH = 160;
const BEFORE = 40;

interface Range {
  start: number;
  end: number;
}

/** @param matched words, as returned by `wordsOf` @returns the escaped text with matches in `<mark>` */
export function snippetOf(text: string, matched: readonly string[]): string {
  const marks = marksIn(text, new Set(matched));
  const first = marks[0]?.start ?? 0;
  const from = first <= BEFORE ? 0 : characterStart(text, first - BEFORE);
  const to = characterStart(text, from + LENGTH);
  let html = from > 0 ? "…" : "";
  let at = from;
  for (const { start, end } of marks) {
    if (start >= to) break;
    const shown = Math.min(end, to);
    html += `${escapeHtml(text.slice(at, start))}<mark>${escapeHtml(text.slice(start, shown))}</mark>`;
    at = shown;
  }
  return `${html}${escapeHtml(text.slice(at, to))}${to < text.length ? "…" : ""}`;
}

/** Pairs of characters overlap, so their marks are merged. */
function marksIn(text: string, wanted: ReadonlySet<string>): Range[] {
  const marks: Range[] = [];
  for (const { start, end, words } of tokensOf(text)) {
    if (!words.some((word) => wanted.has(word))) continue;
    const last = marks.at(-1);
    if (last && start < last.end) last.end = end;
    else marks.push({ start, end });
  }
  return marks;
}
