/** Builds the excerpt that is shown for a search hit. It is the text around the first match, as escaped HTML. */
import { characterStart } from "#backbone/basics";
import { escapeHtml } from "#shared/text/html";
import { tokenize } from "#shared/text/words";

const SNIPPET_LENGTH = 160;
const CONTEXT_BEFORE_MATCH = 40;

interface Range {
  start: number;
  end: number;
}

/**
 * Returns about 160 characters around the first match as escaped HTML, with each match in `<mark>`.
 * @param matchedWords the words to highlight, normalised as in the search index
 */
export function buildSnippet(text: string, matchedWords: readonly string[]): string {
  const marks = findMarks(text, new Set(matchedWords));
  const firstMatchStart = marks[0]?.start ?? 0;
  const from =
    firstMatchStart <= CONTEXT_BEFORE_MATCH
      ? 0
      : characterStart(text, firstMatchStart - CONTEXT_BEFORE_MATCH);
  const to = characterStart(text, from + SNIPPET_LENGTH);
  let html = from > 0 ? "…" : "";
  let position = from;
  for (const { start, end } of marks) {
    if (start >= to) break;
    const markEnd = Math.min(end, to);
    html += `${escapeHtml(text.slice(position, start))}<mark>${escapeHtml(text.slice(start, markEnd))}</mark>`;
    position = markEnd;
  }
  return `${html}${escapeHtml(text.slice(position, to))}${to < text.length ? "…" : ""}`;
}

/**
 * Returns the ranges of the text to highlight. Overlapping ranges are merged, because scripts without spaces, such as
 * Chinese, are indexed as overlapping pairs of characters.
 */
function findMarks(text: string, matchedWords: ReadonlySet<string>): Range[] {
  const marks: Range[] = [];
  for (const { start, end, words } of tokenize(text)) {
    if (!words.some((word) => matchedWords.has(word))) continue;
    const lastMark = marks.at(-1);
    if (lastMark && start < lastMark.end) lastMark.end = end;
    else marks.push({ start, end });
  }
  return marks;
}
