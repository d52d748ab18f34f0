import { NotFoundError } from "#backbone/basics";
import { homesOrNone } from "#shared/access/homes";
import { belongsTo } from "#shared/actor";
import { implement } from "#shared/domain/implement";
import { askedWords } from "#shared/text/words";
import { allowedTo } from "../access.ts";
import { findAbout } from "../find.ts";
import { matchedIn } from "../ranking.ts";
import { snippetOf } from "../snippet.ts";
import { unverifiedBuildings } from "../unverified.ts";

/** Uses the same permission filter as the search. */
export const passages = implement(
  "search.passages",
  async ({ deps: { languages }, params, actor, store, call }) => {
    const { buildingId, question, limit } = params;
    const [homes, waiting] = await Promise.all([
      homesOrNone(call, actor),
      unverifiedBuildings(call),
    ]);
    if (!belongsTo(actor, buildingId) && !waiting.includes(buildingId))
      throw new NotFoundError("The building");
    const allowed = allowedTo(actor, homes, waiting, buildingId);
    const found = await findAbout({ db: store.db, allowed, languages }, question);
    const items = found.slice(0, limit).map(({ doc, matches }) => ({
      type: doc.type,
      id: doc.refId,
      title: doc.title,
      text: doc.body,
      at: doc.at.toISOString(),
      snippet: snippetOf(doc.body, matchedIn(matches)),
      ownerId: doc.ownerId,
      matches,
    }));
    return { asked: askedWords(question).map(({ word }) => word), items };
  },
);
