/** Tests how the AI provider's client handles rejected requests, against a mock of OpenAI's reasoning models. */
import { describe, expect, it } from "@jest/globals";
import { retryAfter } from "../../../services/ai/analyse.ts";
import {
  type Behaviour,
  fault,
  obedient,
  type Reply,
} from "../../support/chat-server.ts";
import { failure, nobody, setUpProvider } from "../../support/fixtures/ai-provider.ts";

const { server, provider, time, logged, counted } = await setUpProvider();

const NO_MAX_TOKENS =
  "Unsupported parameter: 'max_tokens' is not supported with this model. Use 'max_completion_tokens' instead.";
const NO_TEMPERATURE =
  "Unsupported value: 'temperature' does not support 0 with this model. Only the default (1) value is supported.";

type BuildRejection = (message: string, param: string, code: string) => Reply;
const rejectDirectly: BuildRejection = (message, param, code) => ({
  status: 400,
  body: { error: { message, type: "invalid_request_error", param, code } },
});
const rejectThroughProxy: BuildRejection = (message) => fault(400, message);

const actAsReasoningModel =
  (refuse: BuildRejection): Behaviour =>
  (request) => {
    const sent = JSON.parse(request.text);
    if ("max_tokens" in sent)
      return refuse(NO_MAX_TOKENS, "max_tokens", "unsupported_parameter");
    if ("temperature" in sent)
      return refuse(NO_TEMPERATURE, "temperature", "unsupported_value");
    return obedient(request);
  };
const lastRequestBody = () => JSON.parse(server.requests.at(-1)?.text ?? "");

describe("reasoning models", () => {
  it.each([
    ["directly", rejectDirectly],
    ["through a proxy", rejectThroughProxy],
  ])(
    "retries without the unsupported parameters and omits them from then on, when calling the model %s",
    async (_, refuse) => {
      server.behave = actAsReasoningModel(refuse);
      const ai = provider();
      await Promise.all([ai.moderate("Hello.", nobody), ai.triage("Hello.", nobody)]);
      expect(counted).toEqual(["answered", "answered"]);
      expect(logged).toContain(`The AI provider answered 400: ${NO_MAX_TOKENS}`);
      server.requests.length = 0;
      await ai.moderate("Hello.", nobody);
      expect(server.requests).toHaveLength(1);
      expect(lastRequestBody()).toMatchObject({
        max_completion_tokens: 4_200,
        response_format: { type: "json_object" },
      });
    },
  );

  it.each([
    "`temperature` is deprecated for this model.",
    "invalid temperature: only 1 is allowed for this model",
    "Model incompatible request argument supplied: temperature",
  ])("retries without the temperature after the error %j", async (message) => {
    server.behave = (request) =>
      "temperature" in JSON.parse(request.text) ? fault(400, message) : obedient(request);
    await provider().moderate("Hello.", nobody);
    expect(counted).toEqual(["answered"]);
  });

  it("stops retrying if the model rejects the same parameter again", async () => {
    server.behave = () =>
      rejectDirectly(NO_MAX_TOKENS, "max_tokens", "unsupported_parameter");
    await failure(provider().moderate("Hello.", nobody));
    expect([server.requests.length, counted]).toEqual([2, ["refused"]]);
  });
});

it.each(["json_schema", undefined])(
  "switches to the response format %s if the AI provider supports no other",
  async (supportedFormat) => {
    server.behave = (request) =>
      JSON.parse(request.text).response_format?.type === supportedFormat
        ? obedient(request)
        : fault(400, "Invalid 'response_format.type'.");
    const ai = provider();
    await Promise.all([ai.moderate("Hello.", nobody), ai.triage("Hello.", nobody)]);
    server.requests.length = 0;
    await ai.moderate("Hello.", nobody);
    expect(server.requests).toHaveLength(1);
  },
);

describe("other rejected requests", () => {
  it("logs the rejection, schedules no retry, and leaves the parameters of later requests unchanged", async () => {
    const message = "max_tokens is too large: 200.";
    server.behave = () => rejectDirectly(message, "max_tokens", "invalid_value");
    const ai = provider();
    const error = await failure(ai.moderate("Hello.", nobody));
    expect(logged).toEqual([`The AI provider answered 400: ${message}`]);
    expect(retryAfter(1, error, {}, time.now)).toBeNull();
    server.behave = obedient;
    await ai.moderate("Hello.", nobody);
    expect(lastRequestBody()).toMatchObject({ max_tokens: 200, temperature: 0 });
  });

  it("logs the provider's error as one short line with the API key removed", async () => {
    server.behave = () => fault(401, `Incorrect key:\nsk-test. ${"x".repeat(1_000)}`);
    await failure(provider().moderate("Hello.", nobody));
    expect(logged).toEqual([expect.stringMatching(/^.{0,40}key: …\. x{1,300}…$/)]);
    expect(counted).toEqual(["away"]);
  });

  it.each(["<html>Bad request</html>", "null", '{"error":"No."}', '{"error":7}'])(
    "logs and counts a 400 response whose body has an unexpected form: %s",
    async (body) => {
      server.behave = () => ({ status: 400, body });
      await failure(provider().moderate("Hello.", nobody));
      expect([logged.length, counted]).toEqual([1, ["refused"]]);
    },
  );
});
