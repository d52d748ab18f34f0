/** The parts of a text that can be quoted without changing what it says. */
import type { Passage } from "../provider.ts";
import { statementsOf } from "./questions.ts";
import { sentencesOf } from "./sentences.ts";

/** In characters. A longer paragraph is quoted by its sentences. */
const PARAGRAPH = 600;

const ITEM = /^(?:[•*–—-]|\(?(?:\d{1,2}|\p{L})[.)])\s+/u;
/** A long line without punctuation at its end, before one in lower case, was wrapped by a mail program. */
const WRAPPED = /(?<=[^\n]{50}[\p{L},])\n(?=\p{Ll}{2})/gu;

/** Each line, with the words that have announced it if it is the item of a list ("Not allowed:"). */
function* readLines(text: string): Generator<{ line: string; lead: string }> {
  let lead = "";
  let first: string | undefined;
  for (const line of text.replace(WRAPPED, " ").split(/\n+/)) {
    // A list without marks ends before the first whole sentence.
    const isAlike = ITEM.test(first ?? "")
      ? ITEM.test(line)
      : !/[.!?:]$/.test(line.trim());
    if (lead !== "" && (first === undefined || isAlike)) {
      first ??= line;
      yield { line: line.replace(ITEM, ""), lead };
      continue;
    }
    first = undefined;
    lead = line.trimEnd().endsWith(":") ? `${sentencesOf(line).at(-1)} ` : "";
    yield { line, lead: "" };
  }
}

/** A document is quoted by paragraphs, because the condition of a rule often has a sentence of its own. */
export const listQuotable = ({ type, text }: Pick<Passage, "type" | "text">): string[] =>
  [...readLines(text)].flatMap(({ line, lead }) => {
    const statements = statementsOf(line);
    const isWhole =
      type === "document" && line.length <= PARAGRAPH && statements.length > 0;
    return (isWhole ? [statements.join(" ")] : statements).map((part) => lead + part);
  });
