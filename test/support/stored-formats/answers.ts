/** Reads everything that the API shows to a user, by following the ids in its lists. */
import { createHash } from "node:crypto";
import type { Body } from "#harness/product";
import type { Operation } from "../../proof/fuzz/operations.ts";

export interface Reading {
  /** The e-mail address of the user who made the request, or the name of the API key. */
  as: string;
  /** The route's pattern, such as `/tickets/{id}`. */
  route: string;
  path: string;
  body: Body;
}

const PREFIX = "/api/v1";
/** Routes that are skipped because they describe running processes or the code, not stored data. */
const LIVE_ROUTES =
  /^\/(stream|openapi\.json|asyncapi\.json|health\/.*|ops\/(queues|flow|relays|nodes|metrics|overview|retention|problems|self-check))$/;
/** Routes that are skipped because their PDFs are rendered for each request, so their checksums depend on the layout. */
const RENDERED_ROUTES = /\/(letters|reminders?)\.pdf$/;
/** How many items of each list are also read individually. */
const MAX_FOLLOWED_ITEMS = 12;
/** For routes whose ids come from a list with another name, the name of that list. */
const LISTED_IN: Record<string, string> = {
  sagas: "events",
};

/**
 * Sends a GET request. The returned body is parsed JSON, unchanged text such as CSV, or the checksum of a binary file.
 */
export async function read(
  url: string,
  token: string,
  path: string,
): Promise<{ status: number; body: Body }> {
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetch(`${url}${PREFIX}${path}`, { headers, redirect: "manual" });
  const { status } = response;
  const type = response.headers.get("content-type") ?? "";
  if (/json/.test(type)) return { status, body: await response.json() };
  if (/^text|xml/.test(type)) return { status, body: await response.text() };
  const bytes = await response.bytes();
  const sha256 = createHash("sha256").update(bytes).digest("hex");
  return { status, body: { type, sha256 } };
}

export const filterStoredRoutes = (operations: readonly Operation[]): Operation[] =>
  operations
    .filter(({ method, path }) => method === "GET" && path.startsWith(PREFIX))
    .map((operation) => ({ ...operation, path: operation.path.slice(PREFIX.length) }))
    .filter(({ path }) => !LIVE_ROUTES.test(path) && !RENDERED_ROUTES.test(path));

/**
 * Reads all given routes as one user, repeating until no new ids turn up.
 * @param query values for the query parameters that a route requires
 * @returns the responses with status 200
 */
export async function readEverything(
  url: string,
  { as, token }: { as: string; token: string },
  routes: readonly Operation[],
  query: Readonly<Record<string, string>>,
): Promise<Reading[]> {
  const readings: Reading[] = [];
  const requestedPaths = new Set<string>();
  for (let before = -1; before < requestedPaths.size;) {
    before = requestedPaths.size;
    for (const operation of routes)
      for (const place of expandPaths(operation.path, readings)) {
        const path = place + buildQuery(operation, query);
        if (requestedPaths.has(path)) continue;
        requestedPaths.add(path);
        const { status, body } = await read(url, token, path);
        if (status === 200) readings.push({ as, route: operation.path, path, body });
      }
  }
  return readings;
}

function buildQuery(
  { parameters }: Operation,
  values: Readonly<Record<string, string>>,
): string {
  const query = new URLSearchParams();
  for (const { name, required, schema, in: place } of parameters) {
    if (place === "query" && required) query.set(name, values[name] ?? "");
    if (name === "limit") query.set(name, String(Math.min(schema.maximum ?? 100, 100)));
  }
  return query.size > 0 ? `?${query}` : "";
}

/**
 * Returns the concrete paths of a route. For example, it fills the id in `/units/{id}/codes` from the lists whose route
 * ends in `/units`.
 */
function expandPaths(route: string, readings: readonly Reading[]): string[] {
  const [, head, name, tail] = /^(.*)\/\{(\w+)\}([^{]*)$/.exec(route) ?? [];
  if (!head || !name) return [route];
  // Signed links to files appear in the responses as complete URLs, so they are extracted from there.
  if (name === "token")
    return (
      JSON.stringify(readings).match(new RegExp(`(?<=${PREFIX})${head}/[^"]+`, "g")) ?? []
    );
  const isNested = head.includes("{");
  const kind = head.slice(head.lastIndexOf("/") + 1);
  const lists = readings.filter((list) =>
    isNested ? list.route === head : list.route.endsWith(`/${LISTED_IN[kind] ?? kind}`),
  );
  return lists.flatMap(({ path, body }) =>
    (body.items ?? []).slice(0, MAX_FOLLOWED_ITEMS).map((item: Body) => {
      const list = isNested ? path.split("?")[0] : head;
      return `${list}/${encodeURIComponent(item[name] ?? item.id)}${tail}`;
    }),
  );
}
