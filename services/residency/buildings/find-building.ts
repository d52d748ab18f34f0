/** Finds a building for people who do not belong to it yet, by words of its name and address. */
import type { Db, Filter } from "mongodb";
import type { Logger } from "#backbone";
import { upgradeDocuments } from "#backbone/support";
import { parseQueryWords, wordsOf } from "#shared/text/words";
import type { BuildingDoc } from "../model.ts";
import { buildings } from "../repository.ts";

export const placeWords = ({ name, address }: Pick<BuildingDoc, "name" | "address">) =>
  wordsOf(`${name} ${address}`);

/** In use, and not hidden by its managers. */
export const OPEN: Filter<BuildingDoc> = { retiredAt: null, findable: { $ne: false } };

/** For a search without words. */
const NOTHING: Filter<BuildingDoc> = { words: { $in: [] } };

/** Shorter words are not completed. */
const SHORTEST = 2;
const beginningsOf = (word: string): string[] =>
  Array.from({ length: Math.max(0, word.length - SHORTEST + 1) }, (_, more) =>
    word.slice(0, SHORTEST + more),
  );

/**
 * Buildings that contain every word. `Lindenstr.` and `Lindenstraße` match each other, because one is the beginning of
 * the other; house numbers must be equal, so that 1 does not find 12.
 */
export function matching(q: string): Filter<BuildingDoc> {
  const asked = parseQueryWords(q).map(({ word, also }) =>
    /^\p{N}/u.test(word)
      ? { words: word }
      : {
          $or: [word, ...also].flatMap((one) => [
            { words: { $elemMatch: { $gte: one, $lt: `${one}\uffff` } } },
            { words: { $in: beginningsOf(one) } },
          ]),
        },
  );
  return { $and: [OPEN, ...(asked.length > 0 ? asked : [NOTHING])] };
}

/** Adds the words to buildings of earlier versions. */
export const ensurePlaceWords = (db: Db, logger: Pick<Logger, "info">): Promise<void> =>
  upgradeDocuments(
    buildings(db).find({ words: { $exists: false } }),
    (old) =>
      buildings(db).bulkWrite(
        old.map((building) => ({
          updateOne: {
            filter: { _id: building._id, words: { $exists: false } },
            update: { $set: { words: placeWords(building) } },
          },
        })),
      ),
    logger,
  );
