/**
 * Measures search and the rule-based answers on the evaluation sets, and checks the scores in
 * docs/contributors/measuring-rules.md.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { createWorld } from "#harness/cluster";
import { ROOT } from "#harness/root";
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

const page = readFileSync(
  join(ROOT, "docs/contributors/measuring-rules.md"),
  "utf8",
).split("\n");
/** The evaluation sets, in the order of the columns in the documentation's table. */
const SETS = [
  { house: "known", searches: SEARCHES, questions: QUESTIONS },
  { house: "fresh", searches: FRESH_SEARCHES, questions: FRESH_QUESTIONS },
  { house: "documents", searches: [], questions: DOCUMENT_QUESTIONS },
];

/** Prints a score, and checks that it is at least the one in the documentation's table. */
function expectDocumentedScore(
  row: string,
  house: string,
  outcomes: readonly boolean[],
): void {
  const good = outcomes.filter(Boolean).length;
  process.stdout.write(`${row}, ${house}: ${good} of ${outcomes.length}\n`);
  const cells = page.find((line) => line.startsWith(`| ${row} |`))?.split(" | ") ?? [];
  const column = SETS.findIndex((set) => set.house === house) + 1;
  const [minimum, total] = (cells[column]?.match(/\d+/g) ?? []).map(Number);
  expect(outcomes).toHaveLength(total as number);
  expect(good).toBeGreaterThanOrEqual(minimum as number);
}

it.each(SETS.filter(({ searches }) => searches.length > 0))(
  "search reaches the documented quality scores on the test data set $house",
  async ({ house, searches }) => {
    const found: boolean[] = [];
    const empty: boolean[] = [];
    for (const { text, query } of searches) {
      const ids = (await find(searchIn(house), query)).map(({ doc }) => doc.refId);
      if (text === "-") empty.push(ids.length === 0);
      else found.push(ids.slice(0, 3).includes(`${house}/${text}`));
    }
    expectDocumentedScore(
      "The first three search results include the right text",
      house,
      found,
    );
    expectDocumentedScore("A search that no text matches shows nothing", house, empty);
  },
);

it.each(SETS)(
  "rule-based answers reach the documented quality scores on the test data set $house",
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
    expectDocumentedScore(
      "The rules quote the right fact from the right text",
      house,
      right,
    );
    expectDocumentedScore("The rules quote no wrong text", house, notMisled);
    expectDocumentedScore(
      "The rules give no answer, but a search finds the right text",
      house,
      listed,
    );
    expectDocumentedScore(
      "A question that no text answers gets no answer",
      house,
      declined,
    );
  },
);
