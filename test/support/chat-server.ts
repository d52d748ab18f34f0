/** A fake AI provider on 127.0.0.1 that implements the chat completions API. Tests can make it fail or misbehave. */
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";

export interface ChatRequest {
  authorization: string | undefined;
  model: string;
  /** The content of the request's system message. `user` is the content of its user message. */
  system: string;
  user: string;
  /** The raw body of the request. */
  text: string;
}
export interface Reply {
  status?: number;
  headers?: Record<string, string>;
  /** An object is sent as JSON. */
  body: object | string;
  delayMs?: number;
  /** If set, the server closes the connection instead of responding. */
  cut?: true;
}
export type Behaviour = (request: ChatRequest) => Reply;

export const completion = (
  content: object | string,
  more: object = {},
  tokens = 100,
): Reply => ({
  body: {
    id: "chatcmpl-1",
    object: "chat.completion",
    created: 1_900_000_000,
    model: "test-model",
    choices: [
      {
        index: 0,
        message: {
          role: "assistant",
          content: typeof content === "string" ? content : JSON.stringify(content),
        },
        finish_reason: "stop",
        ...more,
      },
    ],
    usage: { prompt_tokens: tokens - 20, completion_tokens: 20, total_tokens: tokens },
  },
});
export const fault = (
  status: number,
  message: string,
  headers: Record<string, string> = {},
): Reply => ({
  status,
  headers,
  body: { error: { message, type: "server_error", param: null, code: null } },
});

const NO_SCORES = {
  profanity: 0,
  threat: 0,
  harassment: 0,
  hate: 0,
  sexual: 0,
  violence: 0,
  spam: 0,
};

/** The default behaviour: returns the simplest valid response for the task that the system prompt describes. */
export const obedient: Behaviour = ({ system, user }) => {
  const data = JSON.parse(user) as {
    sources?: { text: string }[];
    parts?: { text: string }[];
  };
  if (system.includes('"scores"')) return completion({ scores: NO_SCORES });
  if (system.includes('"category"'))
    return completion({
      category: "other",
      priority: "low",
      confidence: 0.5,
      because: [],
    });
  if (system.includes('"queries"')) return completion({ queries: [] });
  if (data.parts)
    return completion({
      summary: `In short: ${data.parts[0]?.text.slice(0, 60)}`,
      sources: [1],
    });
  return completion({
    found: true,
    answer: data.sources?.[0]?.text.slice(0, 200) ?? "",
    sources: [1],
  });
};

export class ChatServer {
  readonly requests: ChatRequest[] = [];
  /** Produces the reply to each valid request. Tests replace it to simulate failures. */
  behave: Behaviour = obedient;
  readonly #server: Server;
  readonly #key: string;

  private constructor(key: string) {
    this.#key = key;
    this.#server = createServer((request, response) => {
      const chunks: Buffer[] = [];
      request.on("data", (chunk: Buffer) => chunks.push(chunk));
      request.on("end", () => {
        const text = Buffer.concat(chunks).toString();
        const reply = this.#reply(
          request.method,
          request.url,
          request.headers.authorization,
          text,
        );
        if (reply.cut) return void request.socket.destroy();
        const replyTimer = setTimeout(() => {
          response.writeHead(reply.status ?? 200, {
            "content-type": "application/json",
            ...reply.headers,
          });
          response.end(
            typeof reply.body === "string" ? reply.body : JSON.stringify(reply.body),
          );
        }, reply.delayMs ?? 0);
        // The timer must not keep the process alive after the client has left.
        response.once("close", () => clearTimeout(replyTimer));
      });
    });
  }

  static async start(key = "sk-test"): Promise<ChatServer> {
    const server = new ChatServer(key);
    await new Promise<void>((resolve) => server.#server.listen(0, "127.0.0.1", resolve));
    return server;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}/v1`;
  }
  /** The raw bodies of all requests so far, joined into one string. Tests search it for leaked data. */
  get heard(): string {
    return this.requests.map(({ text }) => text).join("\n");
  }
  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }

  #reply(method = "", url = "", authorization: string | undefined, text: string): Reply {
    if (method !== "POST" || url !== "/v1/chat/completions")
      return fault(404, `Unknown request URL: ${method} ${url}.`);
    if (authorization !== `Bearer ${this.#key}`)
      return fault(401, "Incorrect API key provided.");
    let body: {
      model?: unknown;
      messages?: { role?: unknown; content?: unknown }[];
      response_format?: { type?: unknown };
    };
    try {
      body = JSON.parse(text);
    } catch {
      return fault(400, "We could not parse the JSON body of your request.");
    }
    const { model, messages = [] } = body;
    const findContent = (role: string) =>
      messages.find((message) => message.role === role)?.content;
    const [system, user] = [findContent("system"), findContent("user")];
    if (
      typeof model !== "string" ||
      typeof system !== "string" ||
      typeof user !== "string"
    )
      return fault(400, "Missing required parameter.");
    // OpenAI refuses JSON mode unless the messages contain the word "json".
    if (body.response_format?.type === "json_object" && !/json/i.test(system))
      return fault(400, "'messages' must contain 'json'.");
    const request: ChatRequest = { authorization, model, system, user, text };
    this.requests.push(request);
    return this.behave(request);
  }
}
