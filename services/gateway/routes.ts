/** Derives the REST routes from the contracts, for the HTTP server, OpenAPI and the authorisation tests. */
import type { ActionDef, Contract, RestDef } from "#shared/contract";

export const API_PREFIX = "/api/v1";

export interface Route {
  /** `tickets.create` */
  readonly action: string;
  readonly service: string;
  readonly def: ActionDef;
  readonly method: RestDef["method"];
  /** Without the prefix, in OpenAPI style: `/tickets/{id}`. */
  readonly path: string;
  readonly status: number;
  /** The source of each parameter; every parameter is in exactly one of the three lists. */
  readonly inPath: readonly string[];
  readonly inQuery: readonly string[];
  readonly inBody: readonly string[];
  readonly textBody: RestDef["textBody"];
  readonly file: RestDef["file"];
  readonly page: RestDef["page"];
  readonly upload: RestDef["upload"];
  readonly download: RestDef["download"];
  readonly headers: NonNullable<RestDef["headers"]>;
  readonly eventStream: RestDef["eventStream"];
  /** Template for the `Location` of a created resource. */
  readonly location: string | undefined;
}

const READS_QUERY = new Set(["GET", "DELETE"]);
const PATH_PARAM = /\{(\w+)\}/g;

/** @throws Error for duplicate routes, internal actions with a route, and unknown fields */
export function routesOf(contracts: readonly Contract[]): Route[] {
  const routes: Route[] = [];
  const taken = new Map<string, string>();
  for (const contract of contracts) {
    for (const [name, def] of Object.entries(contract.actions)) {
      if (!def.rest) continue;
      const route = routeOf(contract.service, name, def, def.rest);
      const key = `${route.method} ${route.path.replace(PATH_PARAM, "{}")}`;
      const rival = taken.get(key);
      if (rival)
        throw new Error(`${key} is declared by both ${rival} and ${route.action}.`);
      taken.set(key, route.action);
      routes.push(route);
    }
  }
  return routes;
}

export const takesFile = ({ upload, textBody }: Route): boolean =>
  upload !== undefined || textBody?.form === true;

const pathParamsOf = (path: string): string[] =>
  [...path.matchAll(PATH_PARAM)].map((match) => match[1] as string);

function routeOf(service: string, name: string, def: ActionDef, rest: RestDef): Route {
  const action = `${service}.${name}`;
  if (def.access === "internal")
    throw new Error(`${action} is internal and can't have a route.`);
  const fields = Object.keys(def.params.properties);
  const inPath = pathParamsOf(rest.path);
  const stray = [...inPath, ...(rest.query ?? [])].find(
    (field) => !fields.includes(field),
  );
  if (stray)
    throw new Error(`${action}: ${stray} is in its route, but not in its parameters.`);
  const others = fields.filter((field) => !inPath.includes(field));
  const inQuery = READS_QUERY.has(rest.method)
    ? others
    : others.filter((field) => rest.query?.includes(field));
  const {
    method,
    path,
    status = 200,
    location,
    textBody,
    file,
    page,
    upload,
    download,
    eventStream,
    headers = {},
  } = rest;
  const taken = new Set([
    textBody?.field,
    textBody?.otherBytes?.field,
    upload && "sha256",
    ...Object.keys(headers),
  ]);
  const inBody = others.filter((field) => !inQuery.includes(field) && !taken.has(field));
  return {
    action,
    service,
    def,
    method,
    path,
    status,
    inPath,
    inQuery,
    inBody,
    headers,
    location,
    textBody,
    file,
    page,
    upload,
    download,
    eventStream,
  };
}

/** A request with an `Idempotency-Key` is executed once. Files can't be stored, so only those with secrets count. */
export const isKeyed = ({
  method,
  def,
  download,
}: Pick<Route, "method" | "def" | "download">): boolean =>
  method === "POST" &&
  def.access !== "public" &&
  (!download || def.rest?.shownOnce === true);

/** The result is a versioned resource, so the response has an ETag. */
export function isVersioned({
  def,
  file,
  page,
  download,
}: Pick<Route, "def" | "file" | "page" | "download">): boolean {
  const { properties = {} } = def.result as { properties?: object };
  return !file && !page && !download && "version" in properties;
}

/** Changes an existing resource and returns its next version, so `If-Match` can be used. */
export const honoursIfMatch = (route: Route): boolean =>
  route.method !== "GET" &&
  route.status === 200 &&
  route.def.access !== "public" &&
  isVersioned(route);

/**
 * Fills `/tickets/{id}` from a result. undefined if a field is missing. Without a template, the path is that of the
 * collection with the id.
 */
export function locationOf(
  route: Pick<Route, "location" | "path">,
  result: unknown,
  params: Readonly<Record<string, unknown>>,
): string | undefined {
  const values = { ...params, ...(typeof result === "object" && result) } as Record<
    string,
    unknown
  >;
  const template = route.location ?? `${route.path}/{id}`;
  if (pathParamsOf(template).some((field) => typeof values[field] !== "string"))
    return undefined;
  return (
    API_PREFIX +
    template.replace(PATH_PARAM, (_, field: string) =>
      encodeURIComponent(values[field] as string),
    )
  );
}

export interface PathGroup {
  readonly path: string;
  readonly byMethod: ReadonlyMap<string, Route>;
}

/** Routes grouped by path. Fixed segments come before parameters: `/users/me` before `/users/{id}`. */
export function pathGroups(routes: readonly Route[]): PathGroup[] {
  const groups = new Map<string, Map<string, Route>>();
  for (const route of routes) {
    const known = groups.get(route.path) ?? new Map<string, Route>();
    groups.set(route.path, known.set(route.method, route));
  }
  return [...groups]
    .map(([path, byMethod]) => ({ path, byMethod }))
    .sort((a, b) => byPrecision(a.path, b.path));
}

function byPrecision(a: string, b: string): number {
  const [as, bs] = [a.split("/"), b.split("/")];
  for (let index = 0; index < Math.min(as.length, bs.length); index++) {
    const difference = openness(as[index] ?? "") - openness(bs[index] ?? "");
    if (difference !== 0) return difference;
  }
  return as.length - bs.length || a.localeCompare(b);
}

/** Order of segments: fixed, parameter with fixed parts (`{id}.pdf`), parameter. */
const openness = (segment: string): number =>
  !segment.includes("{") ? 0 : /^\{\w+\}$/.test(segment) ? 2 : 1;

/** Converts OpenAPI paths to path-to-regexp 8: `{id}` -> `:id`. */
export const toPattern = (path: string): string => path.replace(PATH_PARAM, ":$1");
