/**
 * The REST client with which the demo's accounts call the public API, like any other user. It retries requests that
 * fail temporarily.
 */
import type { Progress } from "./progress.ts";
import { retry } from "./retry.ts";

// biome-ignore lint/suspicious/noExplicitAny: any response of the API
type Json = any;

export interface Account {
  id: string;
  /**
   * Sends a request as this user, and returns the parsed response. A POST gets an idempotency key, so it takes effect
   * only once even if the demo repeats it. A repeated POST returns undefined if the API shows its response only once,
   * as for a new API key.
   * @param body an object is sent as JSON, and a Buffer is sent unchanged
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
const TIMESTAMP_PATTERN = /\d{4}-\d\d-\d\dT[\d:.]+/g;

export class ApiError extends Error {
  readonly status: number;
  readonly code: string | undefined;

  constructor({ method, path }: Request, status: number, text: string) {
    super(`${method} ${path}: ${status} ${text}`);
    this.status = status;
    this.code = /"code":"(\w+)"/.exec(text)?.[1];
  }
}

/**
 * Returns whether the API has rejected a request permanently. It is false if the same request may succeed later, or may
 * have succeeded without our seeing the response.
 */
export function isPermanentRejection(error: unknown): error is ApiError {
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

/**
 * Returns a name that identifies a POST request, from which its idempotency key is derived. Uploaded files and
 * timestamps are left out, because the name must be the same when an interrupted demo sends the request again.
 */
const buildCommandName = (email: string, { path, headers, body }: Request): string =>
  `${email} ${path} ${headers["content-type"] ? String(body).replace(TIMESTAMP_PATTERN, "") : ""}`;

export class Client {
  /**
   * Records the POST requests, so that an interrupted demo can continue. If it is undefined, requests get no
   * idempotency key.
   */
  progress: Progress | undefined;
  readonly #url: string;
  readonly #signal: AbortSignal | undefined;

  constructor(url: string, signal?: AbortSignal) {
    this.#url = url;
    this.#signal = signal;
  }

  /** Sends a POST to a route that needs no login. These routes don't support idempotency keys. */
  post(path: string, body: object): Promise<Json> {
    return this.#send(createRequest("POST", path, body));
  }

  async login(email: string, password: string): Promise<Account> {
    const openSession = async (): Promise<string> =>
      `Bearer ${(await this.post("/auth/login", { email, password })).accessToken}`;
    let authorization = await openSession();
    const send = (request: Request, headers = {}): Promise<Json> => {
      const sendWithToken = () =>
        this.#send({
          ...request,
          headers: { ...request.headers, ...headers, authorization },
        });
      return sendWithToken().catch(async (error: unknown) => {
        if (!isPermanentRejection(error)) throw error;
        if (error.code === "IDEMPOTENCY_ANSWER_SHOWN_ONCE") return undefined;
        if (error.status !== 401 && error.code !== "CONFIRMATION_NEEDED") throw error;
        // Logs in again, because the token has expired, a change of roles has ended the session, or the login is too old.
        authorization = await openSession();
        return sendWithToken();
      });
    };
    const call: Account["call"] = (method, path, body) => {
      const request = createRequest(method, path, body);
      if (method !== "POST" || !this.progress) return send(request);
      return this.progress.sendOnce(
        buildCommandName(email, request),
        request.body,
        (key, recordedBody) =>
          send({ ...request, body: recordedBody }, { "idempotency-key": key }),
        isPermanentRejection,
      );
    };
    return { id: (await call("GET", "/users/me")).id, call };
  }

  #send(request: Request): Promise<Json> {
    const { method, path, headers, body } = request;
    return retry(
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
      { signal: this.#signal, isTransient: (error) => !isPermanentRejection(error) },
    );
  }
}
