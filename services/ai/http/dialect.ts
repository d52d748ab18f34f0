/** Models differ in the parameters that they accept. A refusal names the parameter, and later requests do without it. */
import { excerpt } from "#backbone/basics";
import { AiAnswerError } from "../errors.ts";

const OPTIONAL = ["max_tokens", "temperature", "response_format"] as const;
export type Parameter = (typeof OPTIONAL)[number];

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
export function parametersFor(maxTokens: number, unsupported: ReadonlySet<Parameter>) {
  const isReasoning = unsupported.has("max_tokens");
  const limit = isReasoning ? maxTokens + REASONING_TOKENS : maxTokens;
  const parameters = {
    ...(!unsupported.has("temperature") && { temperature: 0 }),
    [isReasoning ? "max_completion_tokens" : "max_tokens"]: limit,
    ...(!unsupported.has("response_format") && {
      response_format: { type: "json_object" },
    }),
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
  return {
    message: excerpt(apiKey === "" ? said : said.replaceAll(apiKey, "…"), MAX_MESSAGE),
    unsupported: isUnsupported ? named : undefined,
  };
}
