/** Derives the REST routes from the contracts, for the HTTP server, OpenAPI and the authorisation tests. */
import type { ActionDef, Contract, RestDef } from "#shared/contract";

export const API_PREFIX = "/api/v1";

export interface Route {
  /** The action's full name, such as `tickets.create`. */
  readonly action: string;
  readonly service: string;
  readonly def: ActionDef;
  readonly method: RestDef["method"];
  /** The path in OpenAPI style and without the API prefix, such as `/tickets/{id}`. */
  readonly path: string;
  readonly status: number;
  /**
   * `inPath`, `inQuery` and `inBody` list the parameters by their source. Parameters that come from a header, a text
   * body or an upload are in none of these lists.
   */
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
  /** The template for the `Location` header of a created resource, such as `/tickets/{id}`. */
  readonly location: string | undefined;
}

const QUERY_ONLY_METHODS = new Set(["GET", "DELETE"]);
const PATH_PARAM = /\{(\w+)\}/g;

/**
 * Returns the routes of all actions that declare one.
 * @throws Error if two actions declare the same route, an internal action has a route, or a route names an unknown
 * parameter
 */
export function buildRoutes(contracts: readonly Contract[]): Route[] {
  const routes: Route[] = [];
  const actionsByRoute = new Map<string, string>();
  for (const contract of contracts) {
    for (const [name, def] of Object.entries(contract.actions)) {
      if (!def.rest) continue;
      const route = buildRoute(contract.service, name, def, def.rest);
      const key = `${route.method} ${route.path.replace(PATH_PARAM, "{}")}`;
      const conflictingAction = actionsByRoute.get(key);
      if (conflictingAction)
        throw new Error(
          `${key} is declared by both ${conflictingAction} and ${route.action}.`,
        );
      actionsByRoute.set(key, route.action);
      routes.push(route);
    }
  }
  return routes;
}

export const takesFile = ({ upload, textBody }: Route): boolean =>
  upload !== undefined || textBody?.form === true;

const listPathParams = (path: string): string[] =>
  [...path.matchAll(PATH_PARAM)].map((match) => match[1] as string);

function buildRoute(service: string, name: string, def: ActionDef, rest: RestDef): Route {
  const action = `${service}.${name}`;
  if (def.access === "internal")
    throw new Error(`${action} is internal and can't have a route.`);
  const fields = Object.keys(def.params.properties);
  const inPath = listPathParams(rest.path);
  const unknownField = [...inPath, ...(rest.query ?? [])].find(
    (field) => !fields.includes(field),
  );
  if (unknownField)
    throw new Error(
      `${action}: ${unknownField} is in its route, but not in its parameters.`,
    );
  const nonPathFields = fields.filter((field) => !inPath.includes(field));
  const inQuery = QUERY_ONLY_METHODS.has(rest.method)
    ? nonPathFields
    : nonPathFields.filter((field) => rest.query?.includes(field));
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
  const nonJsonFields = new Set([
    textBody?.field,
    textBody?.otherBytes?.field,
    upload && "sha256",
    ...Object.keys(headers),
  ]);
  const inBody = nonPathFields.filter(
    (field) => !inQuery.includes(field) && !nonJsonFields.has(field),
  );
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

/**
 * Returns true if the route accepts an `Idempotency-Key`. POST routes that need a login accept it, except for
 * downloads, because a file can't be stored and sent again for a repeated request. A download that contains a secret
 * (`shownOnce`) does accept the key, because its response is never stored.
 */
export const supportsIdempotencyKey = ({
  method,
  def,
  download,
}: Pick<Route, "method" | "def" | "download">): boolean =>
  method === "POST" &&
  def.access !== "public" &&
  (!download || def.rest?.shownOnce === true);

/** Returns true if the route's result is a resource with a `version`, which the response sends as its ETag. */
export function isVersioned({
  def,
  file,
  page,
  download,
}: Pick<Route, "def" | "file" | "page" | "download">): boolean {
  const { properties = {} } = def.result as { properties?: object };
  return !file && !page && !download && "version" in properties;
}

/**
 * Returns true if the route supports `If-Match`, which means that it changes an existing resource and returns its new
 * version.
 */
export const supportsIfMatch = (route: Route): boolean =>
  route.method !== "GET" &&
  route.status === 200 &&
  route.def.access !== "public" &&
  isVersioned(route);

/**
 * Returns the `Location` of a created resource, by filling a template such as `/tickets/{id}` from the result and the
 * parameters. The default template is the route's path plus `/{id}`. Returns undefined if a value is missing.
 */
export function buildLocation(
  route: Pick<Route, "location" | "path">,
  result: unknown,
  params: Readonly<Record<string, unknown>>,
): string | undefined {
  const values = { ...params, ...(typeof result === "object" && result) } as Record<
    string,
    unknown
  >;
  const template = route.location ?? `${route.path}/{id}`;
  if (listPathParams(template).some((field) => typeof values[field] !== "string"))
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

/**
 * Groups the routes by path. Fixed segments are sorted before parameters, so that `/users/me` is matched before
 * `/users/{id}`.
 */
export function groupByPath(routes: readonly Route[]): PathGroup[] {
  const groups = new Map<string, Map<string, Route>>();
  for (const route of routes) {
    groups.getOrInsert(route.path, new Map()).set(route.method, route);
  }
  return [...groups]
    .map(([path, byMethod]) => ({ path, byMethod }))
    .sort((a, b) => compareBySpecificity(a.path, b.path));
}

function compareBySpecificity(a: string, b: string): number {
  const [segmentsA, segmentsB] = [a.split("/"), b.split("/")];
  for (let index = 0; index < Math.min(segmentsA.length, segmentsB.length); index++) {
    const difference =
      rankSegment(segmentsA[index] ?? "") - rankSegment(segmentsB[index] ?? "");
    if (difference !== 0) return difference;
  }
  return segmentsA.length - segmentsB.length || a.localeCompare(b);
}

/**
 * Ranks a path segment for sorting: 0 for a fixed one, 1 for a parameter with a fixed part such as `{id}.pdf`, and 2
 * for a bare parameter.
 */
const rankSegment = (segment: string): number =>
  !segment.includes("{") ? 0 : /^\{\w+\}$/.test(segment) ? 2 : 1;

/** Converts an OpenAPI path to the syntax of path-to-regexp 8, such as `/tickets/{id}` to `/tickets/:id`. */
export const toPathPattern = (path: string): string => path.replace(PATH_PARAM, ":$1");
