/**
 * A client for OpenAI's chat-completions protocol, which many providers support. It requests one JSON answer with a
 * deadline, a retry and a daily budget, and pauses all requests while the provider is unavailable.
 */
import { setTimeout as delay } from "node:timers/promises";
import Type, { type Static, type TSchema } from "typebox";
import { backOff, type Clock } from "#backbone/basics";
import { compileCheck } from "#backbone/contracts";
import { AiAnswerError, AiUnavailableError } from "../errors.ts";
import type { Budget } from "./budget.ts";
import {
  ALTERNATIVES,
  complaintIn,
  NO_REFUSALS,
  parametersFor,
  Refusal,
  type Refusals,
} from "./dialect.ts";

/** Tells operators how the provider is doing. */
export interface Watcher {
  warn: (line: string) => void;
  count: (outcome: "answered" | "refused" | "unusable" | "away") => void;
}

export interface ChatOptions {
  /** Including `/v1`. */
  baseUrl: string;
  /** Empty: no key is sent. */
  apiKey: string;
  model: string;
  timeoutMs: number;
  clock: Clock;
  budget: Budget;
  watcher: Watcher;
}
export interface Ask<S extends TSchema> {
  /** The instructions. */
  rules: string;
  /** The texts to work on, sent as JSON and separate from the instructions. */
  data: object;
  schema: S;
  /** Limit for the answer. */
  maxTokens: number;
}

const CompletionSchema = Type.Object({
  choices: Type.Array(
    Type.Object({
      message: Type.Object({ content: Type.String() }),
      finish_reason: Type.Optional(Type.Union([Type.String(), Type.Null()])),
    }),
    { minItems: 1 },
  ),
  usage: Type.Optional(Type.Object({ total_tokens: Type.Number({ minimum: 0 }) })),
});
const checkCompletion = compileCheck(CompletionSchema);

const AGAIN_AFTER_MS = 250;
const PAUSE_MS = { least: 1_000, most: 60_000 };
/** The key was refused or the provider's budget is used up, which an operator must solve. */
const REFUSED_MS = 60_000;
/** Longer answers are not read, in bytes. */
const MAX_BYTES = 256 * 1024;
const BYTES_PER_TOKEN = 3;

export class Chat {
  readonly #options: ChatOptions;
  readonly #refusals = { ...NO_REFUSALS };
  #unavailableUntil = 0;
  #failures = 0;

  constructor(options: ChatOptions) {
    this.#options = options;
  }

  /** @throws AiUnavailableError, AiAnswerError */
  async ask<S extends TSchema>(ask: Ask<S>): Promise<Static<S>> {
    const { watcher } = this.#options;
    try {
      const answer = await this.#adapting(ask);
      watcher.count("answered");
      return answer;
    } catch (error) {
      if (error instanceof AiUnavailableError) watcher.count("away");
      else if (error instanceof AiAnswerError)
        watcher.count(error instanceof Refusal ? "refused" : "unusable");
      throw error;
    }
  }

  /** Asks again with the next form of each parameter that the model turns out not to support. */
  async #adapting<S extends TSchema>(ask: Ask<S>): Promise<Static<S>> {
    // Other requests learn at the same time.
    const refusals = { ...this.#refusals };
    try {
      return await this.#within(ask, refusals);
    } catch (error) {
      const named = error instanceof Refusal ? error.unsupported : undefined;
      if (named === undefined || refusals[named] === ALTERNATIVES[named]) throw error;
      this.#refusals[named] = Math.max(this.#refusals[named], refusals[named] + 1);
      return this.#adapting(ask);
    }
  }

  /** Asks within the budget. */
  async #within<S extends TSchema>(
    { rules, data, schema, maxTokens }: Ask<S>,
    refusals: Refusals,
  ): Promise<Static<S>> {
    const { model, clock, budget } = this.#options;
    const left = this.#unavailableUntil - clock().getTime();
    if (left > 0) throw new AiUnavailableError("it has not recovered yet", left);
    const messages = [
      { role: "system", content: rules },
      { role: "user", content: JSON.stringify(data) },
    ];
    const { parameters, limit } = parametersFor(maxTokens, schema, refusals);
    const body = JSON.stringify({ model, messages, ...parameters });
    const estimate = Math.ceil(Buffer.byteLength(body) / BYTES_PER_TOKEN) + limit;
    await budget.take(estimate);
    const completion = await this.#completion(body).catch(async (error: unknown) => {
      await budget.settle(estimate, 0);
      throw error;
    });
    await budget.settle(estimate, completion.usage?.total_tokens ?? estimate);
    return contentOf(completion, schema);
  }

  async #completion(body: string): Promise<Static<typeof CompletionSchema>> {
    try {
      const completion = await this.#twice(body);
      this.#failures = 0;
      return completion;
    } catch (error) {
      if (error instanceof AiUnavailableError) this.#pause(error.retryMs);
      throw error;
    }
  }

  #pause(ms: number): void {
    this.#unavailableUntil = this.#options.clock().getTime() + ms;
    this.#failures++;
  }

  async #twice(body: string): Promise<Static<typeof CompletionSchema>> {
    try {
      return await this.#once(body);
    } catch (error) {
      if (!(error instanceof Hiccup)) throw error;
      await delay(AGAIN_AFTER_MS);
    }
    return this.#once(body).catch((error: unknown) => {
      throw error instanceof Hiccup
        ? new AiUnavailableError(error.message, this.#backOff())
        : error;
    });
  }

  #backOff = (): number => backOff(this.#failures, PAUSE_MS.least, PAUSE_MS.most);

  async #once(body: string): Promise<Static<typeof CompletionSchema>> {
    const { baseUrl, apiKey, timeoutMs, watcher } = this.#options;
    let status: number;
    let headers: Headers;
    let text: string;
    try {
      const response = await fetch(`${baseUrl.replace(/\/$/, "")}/chat/completions`, {
        method: "POST",
        headers: {
          "content-type": "application/json",
          ...(apiKey && { authorization: `Bearer ${apiKey}` }),
        },
        body,
        redirect: "error",
        signal: AbortSignal.timeout(timeoutMs),
      });
      ({ status, headers } = response);
      text = await textOf(response);
    } catch (error) {
      if (error instanceof AiAnswerError) throw error;
      if ((error as Error).name === "TimeoutError")
        throw new AiUnavailableError("it took too long", this.#backOff());
      throw new Hiccup("it is unreachable");
    }
    if (status === 200)
      return parsed(
        text,
        checkCompletion,
        "the response is not a chat completion",
      ) as Static<typeof CompletionSchema>;
    const { message, unsupported } = complaintIn(text, apiKey);
    watcher.warn(`The AI provider answered ${status}: ${message}`);
    if (status === 429)
      throw new AiUnavailableError(
        "it has received too many requests",
        this.#waitOf(headers),
      );
    if (status === 401 || status === 403)
      throw new AiUnavailableError(`it refused the key (${status})`, REFUSED_MS);
    if (status === 404)
      throw new AiUnavailableError(
        "it does not know the model or the address (404)",
        REFUSED_MS,
      );
    if (status >= 500 || status === 408)
      throw new Hiccup(`it reported an error (${status})`);
    throw new Refusal(status, unsupported);
  }

  /** Reads `Retry-After` in seconds or as a date, within limits. */
  #waitOf(headers: Headers): number {
    const value = headers.get("retry-after") ?? "";
    const seconds = Number(value);
    const ms =
      value === ""
        ? Number.NaN
        : Number.isNaN(seconds)
          ? Date.parse(value) - this.#options.clock().getTime()
          : seconds * 1000;
    return Number.isNaN(ms)
      ? this.#backOff()
      : Math.min(3_600_000, Math.max(PAUSE_MS.least, ms));
  }
}

/** An error that often disappears immediately. */
class Hiccup extends Error {}

async function textOf(response: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) throw new AiAnswerError("it is too long");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

function contentOf<S extends TSchema>(
  { choices }: Static<typeof CompletionSchema>,
  schema: S,
): Static<S> {
  const [choice] = choices;
  if (choice?.finish_reason === "length") throw new AiAnswerError("it was cut off");
  return parsed(
    unwrapJson(choice?.message.content ?? ""),
    compileCheck(schema),
    "it does not match the requested schema",
  ) as Static<S>;
}

/** Models put a code fence, a sentence or their reasoning around the object. */
function unwrapJson(content: string): string {
  const start = content.trimStart().startsWith("<think>")
    ? content.indexOf("</think>")
    : 0;
  return content.slice(content.indexOf("{", start), content.lastIndexOf("}") + 1);
}

/** @throws AiAnswerError */
function parsed(
  text: string,
  check: (value: unknown) => readonly unknown[],
  fault: string,
): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new AiAnswerError("it is not JSON");
  }
  if (check(value).length > 0) throw new AiAnswerError(fault);
  return value;
}
