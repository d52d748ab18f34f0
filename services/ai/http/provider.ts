/**
 * Implements moderation, triage, summaries and answers with an external AI provider. Personal data are masked in each
 * request. Summaries and answers are checked against the texts that were sent.
 */
import Type from "typebox";
import { excerpt } from "#backbone/basics";
import { DANGERS } from "#shared/danger/kinds";
import { recogniseDangers } from "#shared/danger/recognise";
import { toVisibleText } from "#shared/text/fold";
import { CategorySchema, PrioritySchema } from "../../tickets/contract.ts";
import { AiAnswerError } from "../errors.ts";
import { combineScores, moderate as moderateHere } from "../local/moderation.ts";
import { isShort } from "../local/summary.ts";
import { triage as triageHere } from "../local/triage.ts";
import type { AiProvider, MaskingSource, Triage } from "../provider.ts";
import type { Chat } from "./chat.ts";
import { checkGrounding } from "./grounding.ts";
import { createMask, type Mask } from "./masking.ts";
import { PROMPTS } from "./prompts.ts";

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

async function loadMask(masking: MaskingSource): Promise<Mask> {
  const names = await masking.names();
  const building = await masking.loadBuilding?.();
  return createMask([...names, ...(building?.names ?? [])], undefined, building?.address);
}

export function httpProvider(
  chat: Pick<Chat, "ask">,
  provider: string,
  model: string,
): AiProvider {
  return {
    provider,
    model,
    async moderate(text, masking) {
      const mask = await loadMask(masking);
      const { scores } = await chat.ask({
        instructions: PROMPTS.moderation,
        data: { text: mask.hide(text) },
        schema: ModerationSchema,
        maxTokens: 200,
      });
      // Each category gets the higher of the provider's score and the built-in rules' score. So a text that tricks the
      // provider's model is still flagged if it contains a word from the built-in lists of abuse.
      return combineScores(scores, moderateHere(text).scores);
    },
    async triage(text, masking) {
      const mask = await loadMask(masking);
      const data = { text: mask.hide(text) };
      const { danger: reportedDanger, ...response } = await chat.ask({
        instructions: PROMPTS.triage,
        data,
        schema: TriageSchema,
        maxTokens: 300,
      });
      const lowerText = toVisibleText(text).toLowerCase();
      const because = response.because
        .map(mask.show)
        .filter((word) => lowerText.includes(word.toLowerCase()));
      const isMissedByRules =
        response.priority === "urgent" && recogniseDangers(text).length === 0;
      const danger = DANGERS.find((kind) => kind === reportedDanger) ?? "other";
      return {
        ...response,
        ...enforceLocalUrgency(text, response),
        because,
        ...(isMissedByRules && { danger }),
      };
    },
    async summarise(parts, masking) {
      if (isShort(parts)) return null;
      const mask = await loadMask(masking);
      const data = {
        parts: parts.map(({ text }, index) => ({ n: index + 1, text: mask.hide(text) })),
      };
      const response = await chat.ask({
        instructions: PROMPTS.summary,
        data,
        schema: SummarySchema,
        maxTokens: 500,
      });
      const sources = pickCited(parts, response.sources).map(({ source }) => source);
      const text = checkGrounding(
        mask.show(response.summary),
        parts.map((part) => part.text),
      );
      return { text, sources };
    },
    async answer({ question, passages }, masking) {
      if (passages.length === 0) return null;
      const mask = await loadMask(masking);
      const sources = passages.map(({ title, text }, index) => ({
        n: index + 1,
        title: mask.hide(title),
        text: mask.hide(text),
      }));
      const data = { question: mask.hide(question), sources };
      const response = await chat.ask({
        instructions: PROMPTS.answer,
        data,
        schema: AnswerSchema,
        maxTokens: 600,
      });
      if (
        !response.found ||
        response.answer.trim() === "" ||
        response.sources.length === 0
      )
        return null;
      const citedPassages = pickCited(passages, response.sources);
      const text = checkGrounding(
        mask.show(response.answer),
        citedPassages.flatMap(({ title, text: body }) => [title, body]),
        question,
      );
      return { text, sources: citedPassages.map((passage) => passages.indexOf(passage)) };
    },
    async rephrase(question, masking) {
      const mask = await loadMask(masking);
      const { queries } = await chat.ask({
        instructions: PROMPTS.rephrase,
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

/**
 * Returns the fields that override the provider's triage if the built-in rules rate the ticket as urgent. The provider
 * may then neither lower the priority nor choose the category "cleaning".
 */
function enforceLocalUrgency(
  text: string,
  response: Pick<Triage, "category">,
): Partial<Triage> {
  const localTriage = triageHere(text);
  if (localTriage.priority !== "urgent") return {};
  return {
    priority: localTriage.priority,
    ...(response.category === "cleaning" && { category: localTriage.category }),
  };
}

/**
 * Returns the items that the provider cites as its sources, by their positions counted from 1.
 * @throws AiAnswerError if no source is cited, or a position does not exist
 */
function pickCited<T>(items: readonly T[], positions: readonly number[]): T[] {
  const citedItems = [...new Set(positions)].map((position) => items[position - 1]);
  if (citedItems.length === 0 || citedItems.some((item) => item === undefined))
    throw new AiAnswerError("it names unknown sources");
  return citedItems as T[];
}
