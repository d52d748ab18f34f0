import type { Db } from "mongodb";
import { type AnswerContext, MAX_PASSAGES } from "../../../services/ai/answering.ts";
import { localProvider } from "../../../services/ai/local/provider.ts";
import type { Search } from "../../../services/search/find.ts";
import {
  documentCollection,
  ensureIndex,
  vocabularyCollection,
} from "../../../services/search/generation.ts";
import { applyChange, type SearchDoc } from "../../../services/search/model.ts";
import { findPassages } from "../../../services/search/passages.ts";
import { wordDoc } from "../../../services/search/vocabulary.ts";
import { FRESH_TEXTS } from "./fresh.ts";
import { DOCUMENTS } from "./house-rules.ts";
import { TEXTS } from "./search-texts.ts";

const HOUSES = { known: TEXTS, fresh: [...TEXTS, ...FRESH_TEXTS], documents: DOCUMENTS };

/** Puts the notices of the sets into a search index. */
export async function indexHouses(db: Db): Promise<(house: string) => Search> {
  const languages = ["en", "de"];
  await ensureIndex(db);
  for (const [buildingId, texts] of Object.entries(HOUSES)) {
    const docs = texts.map(
      ({ id, title, body }, at) =>
        applyChange(null, {
          type: buildingId === "documents" ? "document" : "post",
          refId: `${buildingId}/${id}`,
          buildingId,
          version: 1,
          text: {
            ownerId: null,
            audience: "building",
            title,
            body,
            status: "visible",
            at: new Date(at),
          },
        }) as SearchDoc,
    );
    await documentCollection(db, 1).insertMany(docs);
    const words = [...new Set(docs.flatMap((doc) => doc.words))];
    await vocabularyCollection(db, 1).insertMany(
      words.map((word) => wordDoc(buildingId, word, languages)),
    );
  }
  return (house: string): Search => ({
    db,
    languages,
    allowed: { filters: [{ shelf: `home:${house}` }], vocabularies: [house] },
  });
}

export const askRules = (search: Search): AnswerContext => ({
  ai: localProvider,
  search: (question) => findPassages(search, question, MAX_PASSAGES),
  known: () => ({ names: async () => [] }),
  logger: console,
  patience: new AbortController().signal,
});
