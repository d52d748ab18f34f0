/** Requests through the generated client. Paths are those of the API reference, without `/api/v1`. */
import { createClient, type paths } from "../../clients/typescript/src/index.ts";
import { keyOf } from "./keys.ts";
import { pause } from "./pause.ts";
import { ApiError, isPassing } from "./problem.ts";
import { accessToken, IN_COOKIE } from "./session.ts";

export type * from "../../clients/typescript/src/schema.ts";

type Paths = {
  [P in keyof paths as P extends `/api/v1${infer Rest}` ? Rest : never]: paths[P];
};
type Method = "get" | "post" | "put" | "patch" | "delete";
export type Path<M extends Method> = {
  [P in keyof Paths]: Paths[P] extends Record<M, object> ? P : never;
}[keyof Paths];

/** Optional fields may also be `undefined`, and are then left out. */
type Loose<T> = { [K in keyof T]: T[K] | (undefined extends T[K] ? undefined : never) };
type Part<O, Name extends string> = O extends { parameters: { [N in Name]?: infer T } }
  ? Loose<NonNullable<T>>
  : never;
type Json<T> = T extends { content: { "application/json": infer Body } }
  ? Body
  : undefined;
type Body<O> = O extends { requestBody?: infer R } ? Json<NonNullable<R>> : never;
/** The generator makes fields with a default value required. */
type Sent<T> = T extends object ? { [K in keyof T]?: T[K] | undefined } : never;

export interface Input<M extends Method, P extends Path<M>> {
  path?: Part<Paths[P][M], "path">;
  query?: Part<Paths[P][M], "query">;
  body?: Sent<Body<Paths[P][M]>>;
  /** Sent instead of a JSON body. */
  file?: File;
  /** The version that the person has seen: 412 if somebody has changed it since. */
  version?: number;
}
export type Answer<M extends Method, P extends Path<M>> = Paths[P][M] extends {
  responses: infer R;
}
  ? Json<R[keyof R & (200 | 201 | 202 | 204)]>
  : never;

interface AnyInput {
  path?: unknown;
  query?: unknown;
  body?: unknown;
  file?: File;
  version?: number;
}
interface Exchange {
  data?: unknown;
  error?: unknown;
  response: Response;
}
type Request = (method: string, path: string, init: object) => Promise<Exchange>;

const request = createClient({ url: location.origin }).request as unknown as Request;
/** Pauses before a request is sent again. */
const PAUSES_MS = [500, 2_000];
/** Without a key these would be done twice. */
const isRepeatable = (method: Method, path: string): boolean =>
  method !== "post" || !path.startsWith("/auth/");

async function send(
  method: Method,
  path: string,
  { body, file, version, ...params }: AnyInput,
  parseAs: "json" | "blob",
): Promise<Exchange> {
  const said = JSON.stringify([
    path,
    params,
    body,
    file?.name,
    file?.size,
    file?.lastModified,
  ]);
  const headers = {
    ...(path.startsWith("/auth/") && IN_COOKIE),
    ...(method === "post" && { "Idempotency-Key": keyOf(said) }),
    ...(version !== undefined && { "If-Match": `"${version}"` }),
  };
  const once = async (refused?: string): Promise<Exchange> => {
    const token = await accessToken(refused);
    const exchange = await request(method, `/api/v1${path}`, {
      params,
      parseAs,
      headers: { ...headers, ...(token && { Authorization: `Bearer ${token}` }) },
      body: file ? formWith(file) : body,
    }).catch(() => Promise.reject(new ApiError(0)));
    if (exchange.response.ok) return exchange;
    const error = new ApiError(exchange.response.status, exchange.error);
    if (token && !refused && STALE.includes(error.code)) return once(token);
    throw error;
  };
  for (const ms of isRepeatable(method, path) ? PAUSES_MS : []) {
    try {
      return await once();
    } catch (error) {
      if (!isPassing(error)) throw error;
      await pause(ms);
    }
  }
  return once();
}

const STALE = ["TOKEN_INVALID", "TOKEN_EXPIRED", "SESSION_ENDED"];

function formWith(file: File): FormData {
  const form = new FormData();
  form.set("file", file);
  return form;
}

const caller =
  <M extends Method>(method: M) =>
  async <P extends Path<M>>(path: P, input: Input<M, P> = {}): Promise<Answer<M, P>> =>
    (await send(method, path, input, "json")).data as Answer<M, P>;

/** Each returns the answer's body. @throws ApiError */
export const api = {
  get: caller("get"),
  post: caller("post"),
  put: caller("put"),
  patch: caller("patch"),
  delete: caller("delete"),
};

/**
 * Saves the answer as a file. A plain link can't, because it carries no token.
 * @throws ApiError, also after saving a file that lacks entries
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
