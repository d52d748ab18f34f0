/** The texts that a question is about, with what an answer needs to know about its words. */
import type { ResultOf } from "#shared/contract";
import { withTexts } from "./candidates.ts";
import { findAbout, type Search } from "./find.ts";
import { matchedIn, type Widened } from "./ranking.ts";
import { snippetOf } from "./snippet.ts";

export async function passagesFor(
  search: Search,
  question: string,
  limit: number,
): Promise<ResultOf<"search.passages">> {
  const { asked, found } = await findAbout(search, question);
  const wordsOf = (kind: Widened["kind"]): string[] =>
    asked.filter((one) => one.kind === kind).map(({ word }) => word);
  return {
    asked: asked.map(({ word }) => word),
    subjects: wordsOf("subject"),
    general: wordsOf("general"),
    items: (await withTexts(search, found.slice(0, limit))).map(({ doc, matches }) => ({
      type: doc.type,
      id: doc.refId,
      title: doc.title,
      text: doc.body,
      at: doc.at.toISOString(),
      snippet: snippetOf(doc.body, matchedIn(matches)),
      ownerId: doc.ownerId,
      matches,
    })),
  };
}
