import { expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { answerQuestion } from "../../../services/ai/answering.ts";
import { find } from "../../../services/search/find.ts";
import { setUp } from "../../support/fixtures/set-up.ts";
import { QUESTIONS } from "../../support/sets/answers.ts";
import { FRESH_QUESTIONS, FRESH_SEARCHES } from "../../support/sets/fresh.ts";
import { DOCUMENT_QUESTIONS } from "../../support/sets/house-rules.ts";
import { askRules, indexHouses } from "../../support/sets/houses.ts";
import { SEARCHES } from "../../support/sets/search.ts";

const searchIn = await setUp(async (defer) => {
  const world = await createWorld();
  defer(() => world.dispose());
  return indexHouses(world.client.db(`${world.env.DB_PREFIX}_search`));
});

/** The evaluation sets, in the order of each list of scores. */
const SETS = [
  { house: "known", searches: SEARCHES, questions: QUESTIONS },
  { house: "fresh", searches: FRESH_SEARCHES, questions: FRESH_QUESTIONS },
  { house: "documents", searches: [], questions: DOCUMENT_QUESTIONS },
];

/** The lowest number of right results that each set must reach. */
const MINIMUM_SCORES = {
  "The first three search results include the right text": [107, 26],
  "A search that no text matches shows nothing": [10, 3],
  "The rules quote the right fact from the right text": [79, 23, 8],
  "The rules quote no wrong text": [95, 36, 23],
  "The rules give no answer, but a search finds the right text": [10, 10, 14],
  "A question that no text answers gets no answer": [30, 16, 14],
};

/** Prints a score, and checks that it reaches its minimum. */
function expectScore(row: string, house: string, outcomes: readonly boolean[]): void {
  const good = outcomes.filter(Boolean).length;
  process.stdout.write(`${row}, ${house}: ${good} of ${outcomes.length}\n`);
  const column = SETS.findIndex((set) => set.house === house);
  expect(good).toBeGreaterThanOrEqual(MINIMUM_SCORES[row][column]);
}

it.each(SETS.filter(({ searches }) => searches.length > 0))(
  "search reaches the minimum scores on the test data set $house",
  async ({ house, searches }) => {
    const found: boolean[] = [];
    const empty: boolean[] = [];
    for (const { text, query } of searches) {
      const ids = (await find(searchIn(house), query)).map(({ doc }) => doc.refId);
      if (text === "-") empty.push(ids.length === 0);
      else found.push(ids.slice(0, 3).includes(`${house}/${text}`));
    }
    expectScore("The first three search results include the right text", house, found);
    expectScore("A search that no text matches shows nothing", house, empty);
  },
);

it.each(SETS)(
  "rule-based answers reach the minimum scores on the test data set $house",
  async ({ house, questions }) => {
    const asking = askRules(searchIn(house));
    const right: boolean[] = [];
    const notMisled: boolean[] = [];
    const declined: boolean[] = [];
    const listed: boolean[] = [];
    for (const { text, question, says } of questions) {
      const { answer } = await answerQuestion(asking, question);
      const source = answer?.sources[0];
      // Every part of an answer must be a literal quote from its source.
      for (const part of answer?.text.split(": ") ?? [])
        expect(`${source?.title} ${source?.text}`).toContain(part);
      if (text === "-") declined.push(answer === null);
      else {
        right.push(
          source?.id === `${house}/${text}` && answer?.text.includes(says) === true,
        );
        const hits = answer ? undefined : await find(searchIn(house), question);
        if (hits)
          listed.push(
            hits.slice(0, 3).some(({ doc }) => doc.refId === `${house}/${text}`),
          );
        notMisled.push(!source || source.id === `${house}/${text}`);
      }
    }
    expectScore("The rules quote the right fact from the right text", house, right);
    expectScore("The rules quote no wrong text", house, notMisled);
    expectScore(
      "The rules give no answer, but a search finds the right text",
      house,
      listed,
    );
    expectScore("A question that no text answers gets no answer", house, declined);
  },
);
