/**
 * Adapts a request's parameters to what the AI model accepts, because models differ in this. When the provider rejects
 * a parameter as unsupported, later requests replace or omit that parameter.
 */
import { excerpt } from "#backbone/basics";
import { AiAnswerError } from "../errors.ts";

const OPTIONAL_PARAMETERS = ["max_tokens", "temperature", "response_format"] as const;
export type Parameter = (typeof OPTIONAL_PARAMETERS)[number];
/**
 * How many times the provider has rejected each parameter. The count selects which form of the parameter is sent next.
 */
export type RejectionCounts = Readonly<Record<Parameter, number>>;
export const NO_REJECTIONS: RejectionCounts = {
  max_tokens: 0,
  temperature: 0,
  response_format: 0,
};
/**
 * The number of fallbacks for each parameter. For example, `response_format` is first sent as `json_object`, and has
 * two fallbacks: sending `json_schema`, and omitting the parameter.
 */
export const FALLBACK_COUNTS: RejectionCounts = {
  max_tokens: 1,
  temperature: 1,
  response_format: 2,
};

/**
 * Thrown if the provider rejects a request with a status such as 400, so that sending the same request again can't
 * succeed.
 */
export class Refusal extends AiAnswerError {
  /** The parameter that the model does not support, if that is why the request was rejected. */
  readonly unsupported: Parameter | undefined;
  constructor(status: number, unsupported: Parameter | undefined) {
    super(`status ${status}`);
    this.unsupported = unsupported;
  }
}

/**
 * The extra tokens that a reasoning model is allowed. Its limit `max_completion_tokens` also counts the reasoning,
 * which could otherwise leave no tokens for the answer.
 */
const REASONING_TOKENS = 4_000;

/**
 * Builds a request's optional parameters, avoiding the forms that the provider has rejected. Also returns `limit`, the
 * maximum number of tokens that the answer can cost.
 */
export function buildParameters(
  maxTokens: number,
  schema: object,
  rejectionCounts: RejectionCounts,
) {
  const format = [
    { type: "json_object" },
    { type: "json_schema", json_schema: { name: "answer", schema } },
  ][rejectionCounts.response_format];
  const isReasoning = rejectionCounts.max_tokens > 0;
  const limit = isReasoning ? maxTokens + REASONING_TOKENS : maxTokens;
  const parameters = {
    ...(rejectionCounts.temperature === 0 && { temperature: 0 }),
    [isReasoning ? "max_completion_tokens" : "max_tokens"]: limit,
    ...(format && { response_format: format }),
  };
  return { parameters, limit };
}

export interface ProviderErrorDetails {
  /** The provider's error message for the log, shortened to one line and without the API key. */
  message: string;
  unsupported: Parameter | undefined;
}
const MAX_MESSAGE_LENGTH = 300;

function parseErrorBody(body: string): {
  message?: unknown;
  param?: unknown;
  code?: unknown;
} {
  try {
    const { error } = JSON.parse(body);
    return typeof error === "string" ? { message: error } : (error ?? {});
  } catch {
    return {};
  }
}

/**
 * Parses an error response of the form `{"error": {"message", "param", "code"}}`, and finds out which parameter is
 * unsupported, if any. Proxies often drop `param` and `code`, so the message is searched too.
 */
export function parseProviderError(body: string, apiKey: string): ProviderErrorDetails {
  const { message = body, param, code } = parseErrorBody(body);
  const messageLine = String(message).replace(/[\s\p{Cc}]+/gu, " ");
  const isUnsupported = /unsupported|not support/i.test(`${code} ${messageLine}`);
  const mentionedParameter = OPTIONAL_PARAMETERS.find((name) =>
    param ? param === name : messageLine.includes(name),
  );
  const unsupported = isUnsupported ? mentionedParameter : undefined;
  // Providers reject these two parameters in many different wordings, so any mention counts as a rejection. That would
  // be wrong for `max_tokens`, which is also mentioned if its value is too large.
  const rejectedParameter = /response.format|json.(?:object|schema|mode)/i.test(
    `${param} ${messageLine}`,
  )
    ? "response_format"
    : /temperature/i.test(String(param || messageLine))
      ? "temperature"
      : undefined;
  return {
    message: excerpt(
      apiKey === "" ? messageLine : messageLine.replaceAll(apiKey, "…"),
      MAX_MESSAGE_LENGTH,
    ),
    unsupported: unsupported ?? rejectedParameter,
  };
}
