/** Sends requests through the generated API client. Paths are written as in the API reference, without `/api/v1`. */

import { createClient, type paths } from "../../clients/typescript/src/index.ts";
import { ApiError, TIMED_OUT } from "./problem.ts";
import { withRetries } from "./retries.ts";
import { type Amendment, sendOnce, type Write } from "./send-once.ts";
import { afterPendingLogout, getAccessToken, REFRESH_COOKIE_HEADER } from "./session.ts";
import { newKey, type RequestInput } from "./submissions.ts";

export type * from "../../clients/typescript/src/schema.ts";

type Paths = {
  [P in keyof paths as P extends `/api/v1${infer Rest}` ? Rest : never]: paths[P];
};
type Method = "get" | "post" | "put" | "patch" | "delete";
export type Path<M extends Method> = {
  [P in keyof Paths]: Paths[P] extends Record<M, object> ? P : never;
}[keyof Paths];

/** Lets the optional fields of `T` be set to `undefined`. Fields with that value are left out of the request. */
type AllowUndefined<T> = {
  [K in keyof T]: T[K] | (undefined extends T[K] ? undefined : never);
};
type OperationParams<O, Name extends string> = O extends {
  parameters: { [N in Name]?: infer T };
}
  ? AllowUndefined<NonNullable<T>>
  : never;
type JsonContent<T> = T extends { content: { "application/json": infer Body } }
  ? Body
  : undefined;
type RequestBody<O> = O extends { requestBody?: infer R }
  ? JsonContent<NonNullable<R>>
  : never;
/**
 * Makes all fields of a request body optional, because the generated types mark fields with a default value as
 * required.
 */
type PartialBody<T> = T extends object ? { [K in keyof T]?: T[K] | undefined } : never;

/** An upload needs no parameter `name`, because the file is sent with its name. */
type WithOptionalName<Q> = Q extends { name: string }
  ? Omit<Q, "name"> & { name?: string }
  : Q;

export interface Input<M extends Method, P extends Path<M>> {
  path?: OperationParams<Paths[P][M], "path">;
  query?: WithOptionalName<OperationParams<Paths[P][M], "query">>;
  body?: PartialBody<RequestBody<Paths[P][M]>>;
  /** A file to upload instead of a JSON body. */
  file?: File;
  /** The version of the record that the user has seen. The server responds with 412 if the record has changed since. */
  version?: number;
  /**
   * Names a request that a repeated submission may add, leave out or send at another position, such as one of several
   * photos. A part is never taken for an edit of another request.
   */
  part?: string;
  amend?: Amendment<ResponseBody<M, P>>;
}
export type ResponseBody<M extends Method, P extends Path<M>> = Paths[P][M] extends {
  responses: infer R;
}
  ? JsonContent<R[keyof R & (200 | 201 | 202 | 204)]>
  : never;

type AnyInput = RequestInput & Pick<Write, "file" | "part" | "amend">;
interface HttpResult {
  data?: unknown;
  error?: unknown;
  response: Response;
}
type Request = (method: string, path: string, init: object) => Promise<HttpResult>;

const request = createClient({ url: location.origin }).request as unknown as Request;
/**
 * Returns whether a failed request is safe to retry. POST requests to `/auth/` are not, because most of these routes
 * ignore the idempotency key and would run twice.
 */
const isRepeatable = (method: string, path: string): boolean =>
  method !== "post" || !path.startsWith("/auth/");

/**
 * Matches the POST routes that are no step of a submission: those that only read or mark as read, which views call in
 * the background, and those that ignore the idempotency key.
 */
const NO_STEP_PATTERN =
  /^\/(auth|ai)\/|^\/(danger-checks|file-links|avatar-links)$|\/(read|read-subjects|locate|options)$/;

const isStep = ({ method, path, input }: Write): boolean =>
  method !== "get" && !NO_STEP_PATTERN.test(path) && !Object(input.query).dryRun;

/** The time limit of a small request. The server gives up after 10 seconds, unless its operator has changed that. */
const TIME_LIMIT_MS = 30_000;
/** How long the server may work on a file that is no picture, such as a bank statement. */
const FILE_WORK_MS = 120_000;
/** The speed of a very weak mobile connection. */
const SLOWEST_BYTES_PER_MS = 10;
/** A local language model may take minutes. */
const MODEL_LIMIT_MS = 5 * 60_000;
/** The size of a download is unknown, so it gets enough time for several megabytes on a very weak connection. */
const DOWNLOAD_LIMIT_MS = 10 * 60_000;

function getTimeLimit({ path, file, input }: Write): number {
  if (path.startsWith("/ai/")) return MODEL_LIMIT_MS;
  const bytes = file?.size ?? JSON.stringify(input).length;
  const workMs = file && !file.type.startsWith("image/") ? FILE_WORK_MS : 0;
  return TIME_LIMIT_MS + workMs + Math.ceil(bytes / SLOWEST_BYTES_PER_MS);
}

/** Marks an error that has occurred before the request could leave the browser. */
function throwUnsent(error: unknown): never {
  if (error instanceof ApiError) error.mayHaveArrived = false;
  throw error;
}

async function send(
  write: Write,
  parseAs: "json" | "blob",
  key = newKey(),
  isLookup = false,
): Promise<HttpResult> {
  const { method, path, file } = write;
  const { body, version, ...params } = write.input;
  const headers = {
    ...(path.startsWith("/auth/") && REFRESH_COOKIE_HEADER),
    ...(method === "post" && { "Idempotency-Key": key }),
    ...(isLookup && { "Idempotency-Replay": "only" }),
    ...(version !== undefined && { "If-Match": `"${version}"` }),
  };
  async function start(token: string | undefined): Promise<HttpResult> {
    const wasOnline = navigator.onLine;
    const limitMs = parseAs === "blob" ? DOWNLOAD_LIMIT_MS : getTimeLimit(write);
    const signal = AbortSignal.timeout(limitMs);
    return request(method, `/api/v1${path}`, {
      params,
      parseAs,
      signal,
      headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }) },
      body: file ? toFormData(file) : body,
    }).catch(() => {
      const error = new ApiError(0, signal.aborted && { code: TIMED_OUT });
      return wasOnline ? Promise.reject(error) : throwUnsent(error);
    });
  }
  async function sendWithToken(rejectedToken?: string): Promise<HttpResult> {
    const token = await getAccessToken(rejectedToken).catch(throwUnsent);
    const result = await (path.endsWith("/login")
      ? afterPendingLogout(() => start(token))
      : start(token));
    if (result.response.ok) return result;
    const error = new ApiError(result.response.status, result.error);
    if (token && !rejectedToken && STALE_TOKEN_CODES.includes(error.code))
      return sendWithToken(token);
    throw error;
  }
  return withRetries(sendWithToken, isRepeatable(method, path));
}

const toWrite = (
  method: Method,
  path: string,
  { file, part, amend, ...input }: AnyInput,
): Write => ({ method, path, input, file, part, amend });

async function call(write: Write): Promise<unknown> {
  if (!isStep(write)) return (await send(write, "json")).data;
  return sendOnce(write, async (attempt, key, isLookup) => {
    const { data, response } = await send(attempt, "json", key, isLookup);
    return { data, isReplayed: response.headers.has("Idempotency-Replayed") };
  });
}

const STALE_TOKEN_CODES = ["TOKEN_INVALID", "TOKEN_EXPIRED", "SESSION_ENDED"];

function toFormData(file: File): FormData {
  const form = new FormData();
  form.set("file", file);
  return form;
}

const createMethod =
  <M extends Method>(method: M) =>
  async <P extends Path<M>>(
    path: P,
    input: Input<M, P> = {},
  ): Promise<ResponseBody<M, P>> =>
    (await call(toWrite(method, path, input))) as ResponseBody<M, P>;

/**
 * The API client, with one function for each HTTP method. Each function returns the body of the response.
 * @throws ApiError if the request fails
 */
export const api = {
  get: createMethod("get"),
  post: createMethod("post"),
  put: createMethod("put"),
  patch: createMethod("patch"),
  delete: createMethod("delete"),
};

/**
 * Requests a file from the API and saves it under `name`. A plain link can't do this, because it sends no access token.
 * @throws ApiError if the request fails, or after saving if the server reports that it left entries out of the file
 */
export async function download<M extends "get" | "post", P extends Path<M>>(
  name: string,
  method: M,
  path: P,
  input: Input<M, P> = {},
): Promise<void> {
  const { data, response } = await send(toWrite(method, path, input), "blob");
  saveBlob(name, data as Blob);
  if (response.headers.has("Omitted-Count"))
    throw new ApiError(response.status, { code: "FILE_INCOMPLETE" });
}

export function saveBlob(name: string, blob: Blob): void {
  const href = URL.createObjectURL(blob);
  saveAs(name, href);
  setTimeout(() => URL.revokeObjectURL(href), 60_000);
}

export function saveAs(name: string, href: string): void {
  Object.assign(document.createElement("a"), { href, download: name }).click();
}
