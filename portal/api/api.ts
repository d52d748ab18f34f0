/** Sends requests through the generated API client. Paths are written as in the API reference, without `/api/v1`. */

import { hasSecretParam } from "#shared/secret-params";
import { createClient, type paths } from "../../clients/typescript/src/index.ts";
import { getIdempotencyKey } from "./idempotency-keys.ts";
import { ApiError } from "./problem.ts";
import { withRetries } from "./retries.ts";
import { afterPendingLogout, getAccessToken, REFRESH_COOKIE_HEADER } from "./session.ts";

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
}
export type ResponseBody<M extends Method, P extends Path<M>> = Paths[P][M] extends {
  responses: infer R;
}
  ? JsonContent<R[keyof R & (200 | 201 | 202 | 204)]>
  : never;

interface AnyInput {
  path?: unknown;
  query?: unknown;
  body?: unknown;
  file?: File;
  version?: number;
}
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
const isRepeatable = (method: Method, path: string): boolean =>
  method !== "post" || !path.startsWith("/auth/");

/**
 * Marking as read can be repeated, and runs in the background. With a key, it could become part of a user's action that
 * fails, and the next such request would then be taken for a retry.
 */
const needsKey = (method: Method, path: string): boolean =>
  method === "post" && path !== "/notifications/read-subjects";

async function send(
  method: Method,
  path: string,
  { body, file, version, ...params }: AnyInput,
  parseAs: "json" | "blob",
): Promise<HttpResult> {
  const fingerprint = JSON.stringify([
    path,
    params,
    body,
    file?.name,
    file?.size,
    file?.lastModified,
  ]);
  const headers = {
    ...(path.startsWith("/auth/") && REFRESH_COOKIE_HEADER),
    ...(needsKey(method, path) && {
      "Idempotency-Key": getIdempotencyKey(fingerprint, hasSecretParam(body)),
    }),
    ...(version !== undefined && { "If-Match": `"${version}"` }),
  };
  const sendOnce = async (rejectedToken?: string): Promise<HttpResult> => {
    const token = await getAccessToken(rejectedToken);
    const start = () =>
      request(method, `/api/v1${path}`, {
        params,
        parseAs,
        headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }) },
        body: file ? toFormData(file) : body,
      }).catch(() => Promise.reject(new ApiError(0)));
    const result = await (path.endsWith("/login") ? afterPendingLogout(start) : start());
    if (result.response.ok) return result;
    const error = new ApiError(result.response.status, result.error);
    if (token && !rejectedToken && STALE_TOKEN_CODES.includes(error.code))
      return sendOnce(token);
    throw error;
  };
  return withRetries(sendOnce, isRepeatable(method, path));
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
    (await send(method, path, input, "json")).data as ResponseBody<M, P>;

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
  const { data, response } = await send(method, path, input, "blob");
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
