/** Tests when the built-in AI declines to answer, and the timeout for rephrasing a question. */
import { expect, it } from "@jest/globals";
import { type AnswerContext, answerQuestion } from "../../services/ai/answering.ts";
import { answer } from "../../services/ai/local/answer.ts";
import { localProvider } from "../../services/ai/local/provider.ts";

const passage = (text: string, ...words: string[]) => ({
  title: "Notice",
  text,
  matches: words.map((word) => ({ asked: word, words: [word] })),
});

it("a text that lacks a subject of the question is no answer, however much else it has", () => {
  const question = {
    question: "Is the garage door lamp on?",
    asked: ["garage", "door", "lamp"],
    passages: [passage("The garage door is new.", "garage", "door")],
  };
  expect(answer(question)).toBeNull();
  expect(answer({ ...question, general: ["lamp"] })).not.toBeNull();
});

it("a text that shares only the subject does not say when it is switched off", () => {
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

it("a question for a price is answered only with one", () => {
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

it("a provider that is slow to rephrase is not waited for, and nothing is searched afterwards", async () => {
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
