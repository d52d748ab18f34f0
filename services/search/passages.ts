/**
 * Finds the texts that may answer a user's question. The result also says which words of the question each text
 * matches, which the service `ai` needs to choose a quotation.
 */
import type { ResultOf } from "#shared/contract";
import { loadHitTexts } from "./candidates.ts";
import { findForQuestion, type Search } from "./find.ts";
import { type ExpandedWord, listMatchedWords } from "./ranking.ts";
import { buildSnippet } from "./snippet.ts";

export async function findPassages(
  search: Search,
  question: string,
  limit: number,
): Promise<ResultOf<"search.passages">> {
  const { questionWords, hits } = await findForQuestion(search, question);
  const listWords = (kind: ExpandedWord["kind"]): string[] =>
    questionWords.filter((queryWord) => queryWord.kind === kind).map(({ word }) => word);
  return {
    asked: questionWords.map(({ word }) => word),
    subjects: listWords("subject"),
    general: listWords("general"),
    items: (await loadHitTexts(search, hits.slice(0, limit))).map(({ doc, matches }) => ({
      type: doc.type,
      id: doc.refId,
      title: doc.title,
      text: doc.body,
      at: doc.at.toISOString(),
      snippet: buildSnippet(doc.body, listMatchedWords(matches)),
      ownerId: doc.ownerId,
      matches,
    })),
  };
}
