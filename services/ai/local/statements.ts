/** Splits a text into the parts that can be quoted on their own without changing their meaning. */
import type { Passage } from "../provider.ts";
import { listStatements } from "./questions.ts";
import { splitSentences } from "./sentences.ts";

/**
 * A document's paragraph with up to this many characters is quoted as a whole. A longer paragraph is split into
 * sentences.
 */
const MAX_PARAGRAPH_LENGTH = 600;

const LIST_MARKER = /^(?:[•*–—-]|\(?(?:\d{1,2}|\p{L})[.)])\s+/u;
/**
 * Matches a line break that an e-mail program has inserted in the middle of a sentence. It follows a long line that
 * ends in a letter or comma, and the next line starts in lower case.
 */
const SOFT_LINE_BREAK = /(?<=[^\n]{50}[\p{L},])\n(?=\p{Ll}{2})/gu;

/**
 * Yields each line of the text. For an item of a list, `intro` has the words that introduce the list, such as "Not
 * allowed:". For other lines, `intro` is empty.
 */
function* readLines(text: string): Generator<{ line: string; intro: string }> {
  let intro = "";
  let firstItem: string | undefined;
  for (const line of text.replace(SOFT_LINE_BREAK, " ").split(/\n+/)) {
    // A list with bullets or numbers continues while its lines have such a marker. A list without markers ends before
    // the first line that ends like a sentence.
    const continuesList = LIST_MARKER.test(firstItem ?? "")
      ? LIST_MARKER.test(line)
      : !/[.!?:]$/.test(line.trim());
    if (intro !== "" && (firstItem === undefined || continuesList)) {
      firstItem ??= line;
      yield { line: line.replace(LIST_MARKER, ""), intro };
      continue;
    }
    firstItem = undefined;
    intro = line.trimEnd().endsWith(":") ? `${splitSentences(line).at(-1)} ` : "";
    yield { line, intro: "" };
  }
}

/**
 * Returns the statements of a passage that can be quoted. A document is quoted by paragraphs instead of sentences,
 * because the condition of a rule is often in a separate sentence.
 */
export const listQuotable = ({ type, text }: Pick<Passage, "type" | "text">): string[] =>
  [...readLines(text)].flatMap(({ line, intro }) => {
    const statements = listStatements(line);
    const isQuotedWhole =
      type === "document" && line.length <= MAX_PARAGRAPH_LENGTH && statements.length > 0;
    return (isQuotedWhole ? [statements.join(" ")] : statements).map(
      (part) => intro + part,
    );
  });
