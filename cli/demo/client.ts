/** REST API client of the demo accounts. They have no special access. It repeats what is refused for the moment. */
import type { Progress } from "./progress.ts";
import { repeat } from "./repeat.ts";

// biome-ignore lint/suspicious/noExplicitAny: any response of the API
type Json = any;

export interface Account {
  id: string;
  /**
   * A POST takes effect once, however often its step runs. It returns undefined if its answer was a secret and got lost.
   * @param body sent as JSON; bytes are sent unchanged
   */
  call: (method: string, path: string, body?: object) => Promise<Json>;
}

interface Request {
  method: string;
  path: string;
  headers: Record<string, string>;
  body: Buffer;
}

const TIMEOUT_MS = 30_000;
const TIME = /\d{4}-\d\d-\d\dT[\d:.]+/g;

export class ApiError extends Error {
  readonly status: number;
  readonly code: string | undefined;

  constructor({ method, path }: Request, status: number, text: string) {
    super(`${method} ${path}: ${status} ${text}`);
    this.status = status;
    this.code = /"code":"(\w+)"/.exec(text)?.[1];
  }
}

/** False if the same request may succeed later, or may have succeeded unseen. */
export function isRefusal(error: unknown): error is ApiError {
  if (!(error instanceof ApiError)) return false;
  const { status, code } = error;
  if (code === "PAYMENTS_OFF" || code === "TOO_MANY_TRIES") return true;
  return status < 500 && status !== 429 && code !== "IDEMPOTENCY_KEY_IN_USE";
}

function createRequest(method: string, path: string, body?: object): Request {
  if (Buffer.isBuffer(body)) return { method, path, headers: {}, body };
  const headers = body ? { "content-type": "application/json" } : {};
  return { method, path, headers, body: Buffer.from(body ? JSON.stringify(body) : "") };
}

/** Tells a command from the others of its step. Files and times are left out, because they differ between runs. */
const nameCommand = (email: string, { path, headers, body }: Request): string =>
  `${email} ${path} ${headers["content-type"] ? String(body).replace(TIME, "") : ""}`;

export class Client {
  /** Without it, commands have no idempotency key. */
  progress: Progress | undefined;
  readonly #url: string;
  readonly #signal: AbortSignal | undefined;

  constructor(url: string, signal?: AbortSignal) {
    this.#url = url;
    this.#signal = signal;
  }

  /** For the routes that need no login. They take no idempotency key. */
  post(path: string, body: object): Promise<Json> {
    return this.#send(createRequest("POST", path, body));
  }

  async login(email: string, password: string): Promise<Account> {
    const openSession = async (): Promise<string> =>
      `Bearer ${(await this.post("/auth/login", { email, password })).accessToken}`;
    let authorization = await openSession();
    const send = (request: Request, headers = {}): Promise<Json> => {
      const signed = () =>
        this.#send({
          ...request,
          headers: { ...request.headers, ...headers, authorization },
        });
      return signed().catch(async (error: unknown) => {
        if (!isRefusal(error)) throw error;
        if (error.code === "IDEMPOTENCY_ANSWER_SHOWN_ONCE") return undefined;
        if (error.status !== 401) throw error;
        // The token has expired, or a new role has ended the session.
        authorization = await openSession();
        return signed();
      });
    };
    const call: Account["call"] = (method, path, body) => {
      const request = createRequest(method, path, body);
      if (method !== "POST" || !this.progress) return send(request);
      return this.progress.sendOnce(
        nameCommand(email, request),
        request.body,
        (key, sent) => send({ ...request, body: sent }, { "idempotency-key": key }),
        isRefusal,
      );
    };
    return { id: (await call("GET", "/users/me")).id, call };
  }

  #send(request: Request): Promise<Json> {
    const { method, path, headers, body } = request;
    return repeat(
      async () => {
        const response = await fetch(`${this.#url}/api/v1${path}`, {
          method,
          headers,
          ...(body.length > 0 && { body: new Uint8Array(body) }),
          signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        const text = await response.text();
        if (!response.ok) throw new ApiError(request, response.status, text);
        return text === "" ? undefined : JSON.parse(text);
      },
      { signal: this.#signal, isTransient: (error) => !isRefusal(error) },
    );
  }
}
