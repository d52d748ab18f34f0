/** Measures search and the built-in answers on the sets, and holds them to the figures in docs/understanding.md. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { createWorld } from "../../../proof/world/cluster.ts";
import { ROOT } from "../../../proof/world/root.ts";
import { type Asking, answerTo, MAX_PASSAGES } from "../../../services/ai/answering.ts";
import { localProvider } from "../../../services/ai/local/provider.ts";
import { find, type Search } from "../../../services/search/find.ts";
import {
  documentsOf,
  ensureIndex,
  vocabularyOf,
} from "../../../services/search/generation.ts";
import { type SearchDoc, withChange } from "../../../services/search/model.ts";
import { passagesFor } from "../../../services/search/passages.ts";
import { wordDoc } from "../../../services/search/vocabulary.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { QUESTIONS } from "../../support/sets/answers.ts";
import { SEARCHES } from "../../support/sets/search.ts";
import { type Half, TEXTS } from "../../support/sets/search-texts.ts";

const search = await setUp(async (defer): Promise<Search> => {
  const world = await createWorld();
  defer(() => world.dispose());
  const db = world.client.db(`${world.env.DB_PREFIX}_search`);
  const languages = ["en", "de"];
  await ensureIndex(db);
  const docs = TEXTS.map(
    ({ id, title, body }, at) =>
      withChange(null, {
        type: "post",
        refId: id,
        buildingId: "b",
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
  await documentsOf(db, 1).insertMany(docs);
  const words = [...new Set(docs.flatMap((doc) => doc.words))];
  await vocabularyOf(db, 1).insertMany(
    words.map((word) => wordDoc("b", word, languages)),
  );
  return {
    db,
    languages,
    allowed: { filters: [{ shelf: "home:b" }], vocabularies: ["b"] },
  };
});

const page = readFileSync(join(ROOT, "docs/understanding.md"), "utf8").split("\n");
const HALVES: Half[] = ["tuning", "held-out"];

/** Prints a figure, and compares it with its cell in the page. */
function hold(row: string, half: Half, outcomes: readonly boolean[]): void {
  const good = outcomes.filter(Boolean).length;
  process.stdout.write(`${row}, ${half}: ${good} of ${outcomes.length}\n`);
  const cells = page.find((line) => line.startsWith(`| ${row} |`))?.split(" | ") ?? [];
  const [least, all] = (cells[HALVES.indexOf(half) + 1]?.match(/\d+/g) ?? []).map(Number);
  expect(outcomes).toHaveLength(all as number);
  expect(good).toBeGreaterThanOrEqual(least as number);
}

it.each(HALVES)("search finds as much of the %s half as the docs say", async (half) => {
  const found: boolean[] = [];
  const empty: boolean[] = [];
  for (const { text, query } of SEARCHES.filter((one) => one.half === half)) {
    const ids = (await find(search, query)).map(({ doc }) => doc.refId);
    if (text === "-") empty.push(ids.length === 0);
    else found.push(ids.slice(0, 3).includes(text));
  }
  hold("The wanted text is among the first three", half, found);
  hold("Nothing is shown where the house has nothing", half, empty);
});

it.each(HALVES)(
  "the rules answer as much of the %s half as the docs say",
  async (half) => {
    const asking: Asking = {
      ai: localProvider,
      search: (question) => passagesFor(search, question, MAX_PASSAGES),
      known: () => ({ names: async () => [] }),
      logger: console,
      patience: new AbortController().signal,
    };
    const right: boolean[] = [];
    const notMisled: boolean[] = [];
    const declined: boolean[] = [];
    for (const { text, question, says } of QUESTIONS.filter((one) => one.half === half)) {
      const { answer } = await answerTo(asking, question);
      const source = answer?.sources[0];
      // Every part of an answer stands in its source.
      for (const part of answer?.text.split(": ") ?? [])
        expect(`${source?.title} ${source?.text}`).toContain(part);
      if (text === "-") declined.push(answer === null);
      else {
        right.push(source?.id === text && answer?.text.includes(says) === true);
        notMisled.push(!source || source.id === text);
      }
    }
    hold("The answer has the fact, from the right text", half, right);
    hold("No other text is quoted instead", half, notMisled);
    hold("A question that no text answers gets no answer", half, declined);
  },
);
