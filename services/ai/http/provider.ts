/** The external provider. Its results are checked against the texts it was given. */
import Type from "typebox";
import { excerpt } from "#backbone/basics";
import { DANGERS } from "#shared/danger/kinds";
import { dangersIn } from "#shared/danger/recognise";
import { visible } from "#shared/text/fold";
import { CategorySchema, PrioritySchema } from "../../tickets/contract.ts";
import { AiAnswerError } from "../errors.ts";
import { combineScores, moderate as moderateHere } from "../local/moderation.ts";
import { isShort } from "../local/summary.ts";
import { triage as triageHere } from "../local/triage.ts";
import type { AiProvider, Known, Triage } from "../provider.ts";
import type { Chat } from "./chat.ts";
import { checkGrounding } from "./grounding.ts";
import { type Mask, maskOf } from "./masking.ts";
import { RULES } from "./rules.ts";

const Score = Type.Number({ minimum: 0, maximum: 1 });
const ModerationSchema = Type.Object({
  scores: Type.Object({
    profanity: Score,
    threat: Score,
    harassment: Score,
    hate: Score,
    sexual: Score,
    violence: Score,
    spam: Score,
  }),
});
const TriageSchema = Type.Object({
  category: CategorySchema,
  priority: PrioritySchema,
  danger: Type.Optional(Type.Union([Type.String(), Type.Null()])),
  confidence: Score,
  because: Type.Array(Type.String({ maxLength: 60 }), { maxItems: 10 }),
});
const Positions = Type.Array(Type.Integer({ minimum: 1 }), { maxItems: 100 });
const SummarySchema = Type.Object({
  summary: Type.String({ minLength: 1, maxLength: 1_200 }),
  sources: Positions,
});
const AnswerSchema = Type.Object({
  found: Type.Boolean(),
  answer: Type.String({ maxLength: 2_000 }),
  sources: Positions,
});
const RephrasedSchema = Type.Object({
  queries: Type.Array(Type.String({ maxLength: 500 }), { maxItems: 10 }),
});
const MAX_QUERIES = 3;

async function masked(known: Known): Promise<Mask> {
  const names = await known.names();
  const house = await known.house?.();
  return maskOf([...names, ...(house?.names ?? [])], undefined, house?.address);
}

export function httpProvider(
  chat: Pick<Chat, "ask">,
  provider: string,
  model: string,
): AiProvider {
  return {
    provider,
    model,
    async moderate(text, known) {
      const mask = await masked(known);
      const { scores } = await chat.ask({
        rules: RULES.moderation,
        data: { text: mask.hide(text) },
        schema: ModerationSchema,
        maxTokens: 200,
      });
      // A text can't persuade the provider to overlook what the word lists find.
      return combineScores(scores, moderateHere(text).scores);
    },
    async triage(text, known) {
      const mask = await masked(known);
      const data = { text: mask.hide(text) };
      const { danger: named, ...found } = await chat.ask({
        rules: RULES.triage,
        data,
        schema: TriageSchema,
        maxTokens: 300,
      });
      const there = visible(text).toLowerCase();
      const because = found.because
        .map(mask.show)
        .filter((word) => there.includes(word.toLowerCase()));
      const isMissed = found.priority === "urgent" && dangersIn(text).length === 0;
      const danger = DANGERS.find((kind) => kind === named) ?? "other";
      return { ...found, ...dangerOf(text, found), because, ...(isMissed && { danger }) };
    },
    async summarise(parts, known) {
      if (isShort(parts)) return null;
      const mask = await masked(known);
      const data = {
        parts: parts.map(({ text }, index) => ({ n: index + 1, text: mask.hide(text) })),
      };
      const found = await chat.ask({
        rules: RULES.summary,
        data,
        schema: SummarySchema,
        maxTokens: 500,
      });
      const sources = chosen(parts, found.sources).map(({ source }) => source);
      const text = checkGrounding(
        mask.show(found.summary),
        parts.map((part) => part.text),
      );
      return { text, sources };
    },
    async answer({ question, passages }, known) {
      if (passages.length === 0) return null;
      const mask = await masked(known);
      const sources = passages.map(({ title, text }, index) => ({
        n: index + 1,
        title: mask.hide(title),
        text: mask.hide(text),
      }));
      const data = { question: mask.hide(question), sources };
      const found = await chat.ask({
        rules: RULES.answer,
        data,
        schema: AnswerSchema,
        maxTokens: 600,
      });
      if (!found.found || found.answer.trim() === "" || found.sources.length === 0)
        return null;
      const used = chosen(passages, found.sources);
      const text = checkGrounding(
        mask.show(found.answer),
        used.flatMap(({ title, text: body }) => [title, body]),
        question,
      );
      return { text, sources: used.map((passage) => passages.indexOf(passage)) };
    },
    async rephrase(question, known) {
      const mask = await masked(known);
      const { queries } = await chat.ask({
        rules: RULES.rephrase,
        data: { question: mask.hide(question) },
        schema: RephrasedSchema,
        maxTokens: 300,
      });
      return queries
        .slice(0, MAX_QUERIES)
        .map((query) => excerpt(mask.show(query), 500, ""));
    },
  };
}

/** Danger found by the word lists can't be downgraded, nor categorised as cleaning. */
function dangerOf(text: string, found: Pick<Triage, "category">): Partial<Triage> {
  const here = triageHere(text);
  if (here.priority !== "urgent") return {};
  return {
    priority: here.priority,
    ...(found.category === "cleaning" && { category: here.category }),
  };
}

/** @throws AiAnswerError for missing or unknown sources */
function chosen<T>(given: readonly T[], positions: readonly number[]): T[] {
  const found = [...new Set(positions)].map((position) => given[position - 1]);
  if (found.length === 0 || found.some((one) => one === undefined))
    throw new AiAnswerError("it names unknown sources");
  return found as T[];
}
