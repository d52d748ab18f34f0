/** Tests when the built-in AI declines to answer, and the timeout for rephrasing a question. */
import { expect, it } from "@jest/globals";
import { type AnswerContext, answerQuestion } from "../../../services/ai/answering.ts";
import { answer } from "../../../services/ai/local/answer.ts";
import { localProvider } from "../../../services/ai/local/provider.ts";

const passage = (text: string, ...words: string[]) => ({
  title: "Notice",
  text,
  matches: words.map((word) => ({ asked: word, words: [word] })),
});

it("gives no answer from a text that lacks a key term of the question, even if other terms match", () => {
  const question = {
    question: "Is the garage door lamp on?",
    asked: ["garage", "door", "lamp"],
    passages: [passage("The garage door is new.", "garage", "door")],
  };
  expect(answer(question)).toBeNull();
  expect(answer({ ...question, general: ["lamp"] })).not.toBeNull();
});

it('does not answer "when does it end?" from a text that only gives a delivery date', () => {
  const ask = (verb: string) =>
    answer({
      question: `When does the gas ${verb}?`,
      asked: ["gas", verb],
      general: [verb],
      passages: [passage("New gas is delivered on 15 November.", "gas")],
    });
  expect(ask("end")).toBeNull();
  expect(ask("come")).not.toBeNull();
});

it("answers a question about a price only from a text that contains a price", () => {
  const ask = (text: string) =>
    answer({
      question: "How much is the sauna?",
      asked: ["much", "sauna"],
      general: ["much"],
      passages: [passage(text, "sauna")],
    })?.text;
  expect(ask("The sauna opens at 9.")).toBeUndefined();
  expect(ask("The sauna is new. A visit is €4. Bring a towel.")).toBe(
    "The sauna is new. A visit is €4.",
  );
});

it("stops waiting when rephrasing the question times out, and ignores a rephrasing that arrives later", async () => {
  const timeout = new AbortController();
  const slowRephrasing = Promise.withResolvers<string[]>();
  const searches: string[] = [];
  const context: AnswerContext = {
    ai: {
      ...localProvider,
      rephrase: () => {
        queueMicrotask(() => timeout.abort());
        return slowRephrasing.promise;
      },
    },
    search: async (question) => {
      searches.push(question);
      return { asked: [], items: [] };
    },
    known: () => ({ names: async () => [] }),
    logger: console,
    patience: timeout.signal,
  };
  expect((await answerQuestion(context, "Why?")).answer).toBeNull();
  slowRephrasing.resolve(["Wherefore?"]);
  await new Promise(setImmediate);
  expect(searches).toEqual(["Why?"]);
});
