/** Models differ in the parameters that they accept. A refusal names the parameter, and later requests do without it. */
import { excerpt } from "#backbone/basics";
import { AiAnswerError } from "../errors.ts";

const OPTIONAL = ["max_tokens", "temperature", "response_format"] as const;
export type Parameter = (typeof OPTIONAL)[number];
/** How often each parameter was refused. */
export type Refusals = Readonly<Record<Parameter, number>>;
export const NO_REFUSALS: Refusals = {
  max_tokens: 0,
  temperature: 0,
  response_format: 0,
};
/** How many other forms there are to try. `response_format` is sent as `json_object`, as `json_schema`, or not at all. */
export const ALTERNATIVES: Refusals = {
  max_tokens: 1,
  temperature: 1,
  response_format: 2,
};

/** The provider will not take this request, however often it is sent. */
export class Refusal extends AiAnswerError {
  /** The parameter that the model does not support. */
  readonly unsupported: Parameter | undefined;
  constructor(status: number, unsupported: Parameter | undefined) {
    super(`status ${status}`);
    this.unsupported = unsupported;
  }
}

/** `max_completion_tokens` also counts the model's reasoning, which would leave no room for the answer. */
const REASONING_TOKENS = 4_000;

/** @returns the parameters, and the most tokens that the answer can cost */
export function parametersFor(maxTokens: number, schema: object, refusals: Refusals) {
  const format = [
    { type: "json_object" },
    { type: "json_schema", json_schema: { name: "answer", schema } },
  ][refusals.response_format];
  const isReasoning = refusals.max_tokens > 0;
  const limit = isReasoning ? maxTokens + REASONING_TOKENS : maxTokens;
  const parameters = {
    ...(refusals.temperature === 0 && { temperature: 0 }),
    [isReasoning ? "max_completion_tokens" : "max_tokens"]: limit,
    ...(format && { response_format: format }),
  };
  return { parameters, limit };
}

export interface Complaint {
  /** One line for the log. */
  message: string;
  unsupported: Parameter | undefined;
}
const MAX_MESSAGE = 300;

function errorIn(body: string): { message?: unknown; param?: unknown; code?: unknown } {
  try {
    const { error } = JSON.parse(body);
    return typeof error === "string" ? { message: error } : (error ?? {});
  } catch {
    return {};
  }
}

/** Reads `{"error": {"message", "param", "code"}}`. Proxies often pass on the message alone. */
export function complaintIn(body: string, apiKey: string): Complaint {
  const { message = body, param, code } = errorIn(body);
  const said = String(message).replace(/[\s\p{Cc}]+/gu, " ");
  const isUnsupported = /unsupported|not support/i.test(`${code} ${said}`);
  const named = OPTIONAL.find((name) => (param ? param === name : said.includes(name)));
  const unsupported = isUnsupported ? named : undefined;
  // Servers word this refusal in many ways.
  const isFormat = /response.format|json.(?:object|schema|mode)/i.test(
    `${param} ${said}`,
  );
  return {
    message: excerpt(apiKey === "" ? said : said.replaceAll(apiKey, "…"), MAX_MESSAGE),
    unsupported: unsupported ?? (isFormat ? "response_format" : undefined),
  };
}
