/**
 * A client for OpenAI's chat-completions API, which many AI providers support. Each request asks for one JSON answer,
 * has a timeout, and counts against a daily token budget. It is retried once after a failure such as a network error or
 * a 5xx status. While the provider is unavailable, requests fail without being sent.
 */

import { setTimeout as delay } from "node:timers/promises";
import Type, { type Static, type TSchema } from "typebox";
import { backOff, type Clock } from "#backbone/basics";
import { compileCheck } from "#backbone/contracts";
import { fetchFromProvider } from "#shared/flow/fetch-from-provider";
import { AiAnswerError, AiUnavailableError } from "../errors.ts";
import type { Budget } from "./budget.ts";
import {
  buildParameters,
  FALLBACK_COUNTS,
  NO_REJECTIONS,
  parseProviderError,
  Refusal,
  type RejectionCounts,
} from "./parameters.ts";

/** Reports the provider's errors and the outcome of each request to the log and the metrics. */
export interface ProviderMonitor {
  warn: (line: string) => void;
  count: (outcome: "answered" | "refused" | "unusable" | "away") => void;
}

export interface ChatOptions {
  /** The address of the provider's API, including `/v1`. */
  baseUrl: string;
  /** The API key. If it is empty, no `Authorization` header is sent. */
  apiKey: string;
  model: string;
  timeoutMs: number;
  clock: Clock;
  budget: Budget;
  monitor: ProviderMonitor;
}
export interface ChatRequest<S extends TSchema> {
  /** The instructions for the model, which are sent as the system message. */
  instructions: string;
  /** The texts that the model works on. They are sent as JSON in the user message, separately from the instructions. */
  data: object;
  schema: S;
  /** The maximum length of the model's answer, in tokens. */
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

const RETRY_DELAY_MS = 250;
const PAUSE_MS = { least: 1_000, most: 60_000 };
/**
 * How long requests are paused after the provider has rejected the API key, or does not know the model or address. The
 * pause is long because an operator must fix the settings.
 */
const MISCONFIGURED_PAUSE_MS = 60_000;
/** A response with a larger body is rejected without being read to its end. */
const MAX_RESPONSE_BYTES = 256 * 1024;
const BYTES_PER_TOKEN = 3;

export class Chat {
  readonly #options: ChatOptions;
  readonly #rejectionCounts = { ...NO_REJECTIONS };
  #unavailableUntil = 0;
  #failures = 0;

  constructor(options: ChatOptions) {
    this.#options = options;
  }

  /**
   * Sends a request to the model, and returns its JSON answer after validating it against the request's schema.
   * @throws AiUnavailableError if the provider is unavailable or the daily budget is used up
   * @throws AiAnswerError if the provider rejects the request or its answer is unusable
   */
  async ask<S extends TSchema>(request: ChatRequest<S>): Promise<Static<S>> {
    const { monitor } = this.#options;
    try {
      const answer = await this.#askWithFallbacks(request);
      monitor.count("answered");
      return answer;
    } catch (error) {
      if (error instanceof AiUnavailableError) monitor.count("away");
      else if (error instanceof AiAnswerError)
        monitor.count(error instanceof Refusal ? "refused" : "unusable");
      throw error;
    }
  }

  /**
   * Sends the request. If the provider reports that a parameter is unsupported, repeats the request with that
   * parameter's next alternative, and remembers the alternative for later requests.
   */
  async #askWithFallbacks<S extends TSchema>(
    request: ChatRequest<S>,
  ): Promise<Static<S>> {
    // The counts of rejected parameters are copied, because concurrent requests may update them while this request is
    // in progress.
    const rejectionCounts = { ...this.#rejectionCounts };
    try {
      return await this.#askWithinBudget(request, rejectionCounts);
    } catch (error) {
      const parameter = error instanceof Refusal ? error.unsupported : undefined;
      if (
        parameter === undefined ||
        rejectionCounts[parameter] === FALLBACK_COUNTS[parameter]
      )
        throw error;
      this.#rejectionCounts[parameter] = Math.max(
        this.#rejectionCounts[parameter],
        rejectionCounts[parameter] + 1,
      );
      return this.#askWithFallbacks(request);
    }
  }

  /**
   * Reserves the estimated tokens from the daily budget, sends the request, and then corrects the budget to the tokens
   * that were really used.
   */
  async #askWithinBudget<S extends TSchema>(
    { instructions, data, schema, maxTokens }: ChatRequest<S>,
    rejectionCounts: RejectionCounts,
  ): Promise<Static<S>> {
    const { model, clock, budget } = this.#options;
    const remainingPauseMs = this.#unavailableUntil - clock().getTime();
    if (remainingPauseMs > 0)
      throw new AiUnavailableError("it has not recovered yet", remainingPauseMs);
    const messages = [
      { role: "system", content: instructions },
      { role: "user", content: JSON.stringify(data) },
    ];
    const { parameters, limit } = buildParameters(maxTokens, schema, rejectionCounts);
    const body = JSON.stringify({ model, messages, ...parameters });
    const estimate = Math.ceil(Buffer.byteLength(body) / BYTES_PER_TOKEN) + limit;
    await budget.reserve(estimate);
    const completion = await this.#fetchCompletion(body).catch(async (error: unknown) => {
      await budget.adjust(estimate, 0);
      throw error;
    });
    await budget.adjust(estimate, completion.usage?.total_tokens ?? estimate);
    return parseContent(completion, schema);
  }

  async #fetchCompletion(body: string): Promise<Static<typeof CompletionSchema>> {
    try {
      const completion = await this.#postWithRetry(body);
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

  async #postWithRetry(body: string): Promise<Static<typeof CompletionSchema>> {
    try {
      return await this.#post(body);
    } catch (error) {
      if (!(error instanceof Hiccup)) throw error;
      await delay(RETRY_DELAY_MS);
    }
    return this.#post(body).catch((error: unknown) => {
      throw error instanceof Hiccup
        ? new AiUnavailableError(error.message, this.#backOff())
        : error;
    });
  }

  #backOff = (): number => backOff(this.#failures, PAUSE_MS.least, PAUSE_MS.most);

  async #post(body: string): Promise<Static<typeof CompletionSchema>> {
    const { baseUrl, apiKey, timeoutMs, monitor } = this.#options;
    let status: number;
    let headers: Headers;
    let text: string;
    try {
      const response = await fetchFromProvider(
        `${baseUrl.replace(/\/$/, "")}/chat/completions`,
        {
          method: "POST",
          headers: {
            "content-type": "application/json",
            ...(apiKey && { authorization: `Bearer ${apiKey}` }),
          },
          body,
          redirect: "error",
          signal: AbortSignal.timeout(timeoutMs),
        },
      );
      ({ status, headers } = response);
      text = await readBody(response);
    } catch (error) {
      if (error instanceof AiAnswerError) throw error;
      if ((error as Error).name === "TimeoutError")
        throw new AiUnavailableError("it took too long", this.#backOff());
      throw new Hiccup("it is unreachable");
    }
    if (status === 200)
      return parseJson(
        text,
        checkCompletion,
        "the response is not a chat completion",
      ) as Static<typeof CompletionSchema>;
    const { message, unsupported } = parseProviderError(text, apiKey);
    monitor.warn(`The AI provider answered ${status}: ${message}`);
    if (status === 429)
      throw new AiUnavailableError(
        "it has received too many requests",
        this.#parseRetryAfter(headers),
      );
    if (status === 401 || status === 403)
      throw new AiUnavailableError(
        `it refused the key (${status})`,
        MISCONFIGURED_PAUSE_MS,
      );
    if (status === 404)
      throw new AiUnavailableError(
        "it does not know the model or the address (404)",
        MISCONFIGURED_PAUSE_MS,
      );
    if (status >= 500 || status === 408)
      throw new Hiccup(`it reported an error (${status})`);
    throw new Refusal(status, unsupported);
  }

  /**
   * Returns the pause that the header `Retry-After` asks for, in milliseconds, limited to between one second and one
   * hour. The header may hold seconds or a date. Without a valid header, the normal backoff is returned.
   */
  #parseRetryAfter(headers: Headers): number {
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

/** A failure that is often gone a moment later, such as a network error or a 5xx status. The request is retried once. */
class Hiccup extends Error {}

async function readBody(response: Response): Promise<string> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of response.body ?? []) {
    bytes += chunk.length;
    if (bytes > MAX_RESPONSE_BYTES) throw new AiAnswerError("it is too long");
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString("utf8");
}

function parseContent<S extends TSchema>(
  { choices }: Static<typeof CompletionSchema>,
  schema: S,
): Static<S> {
  const [choice] = choices;
  if (choice?.finish_reason === "length") throw new AiAnswerError("it was cut off");
  return parseJson(
    unwrapJson(choice?.message.content ?? ""),
    compileCheck(schema),
    "it does not match the requested schema",
  ) as Static<S>;
}

/**
 * Extracts the JSON object from a model's answer. Some models surround the object with a code fence, a sentence, or
 * their reasoning in `<think>` tags.
 */
function unwrapJson(content: string): string {
  const start = content.trimStart().startsWith("<think>")
    ? content.indexOf("</think>")
    : 0;
  return content.slice(content.indexOf("{", start), content.lastIndexOf("}") + 1);
}

/**
 * Parses JSON text and validates the value with `check`.
 * @throws AiAnswerError if the text is not JSON or the value is invalid
 */
function parseJson(
  text: string,
  check: (value: unknown) => readonly unknown[],
  errorMessage: string,
): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new AiAnswerError("it is not JSON");
  }
  if (check(value).length > 0) throw new AiAnswerError(errorMessage);
  return value;
}
