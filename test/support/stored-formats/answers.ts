/** Reads everything that an API shows to its people, by following the ids in its lists. */
import { createHash } from "node:crypto";
import type { Operation } from "../../../proof/fuzz/operations.ts";
import type { Body } from "../../../proof/world/product.ts";

export interface Reading {
  /** E-mail address of the reader, or the name of their key. */
  as: string;
  /** `/tickets/{id}` */
  route: string;
  path: string;
  body: Body;
}

const PREFIX = "/api/v1";
/** These tell of running processes or of the code, not of stored data. */
const LIVE =
  /^\/(stream|openapi\.json|asyncapi\.json|health\/.*|ops\/(queues|flow|relays|nodes|metrics|overview|retention|problems|self-check))$/;
/** These are drawn anew for each request, so their checksums tell of the layout. */
const DRAWN = /\/(letters|reminders?)\.pdf$/;
/** Items of one list that are also read one by one. */
const FOLLOWED = 12;
/** Routes whose ids come from a list of another name. */
const LISTED_IN: Record<string, string> = {
  sagas: "events",
};

/** @returns JSON parsed, CSV and other text as it is, and of a binary file its checksum */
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

export const storedRoutes = (operations: readonly Operation[]): Operation[] =>
  operations
    .filter(({ method, path }) => method === "GET" && path.startsWith(PREFIX))
    .map((operation) => ({ ...operation, path: operation.path.slice(PREFIX.length) }))
    .filter(({ path }) => !LIVE.test(path) && !DRAWN.test(path));

/**
 * @param query values for the query parameters that a route requires
 * @returns the answers with status 200
 */
export async function readEverything(
  url: string,
  { as, token }: { as: string; token: string },
  routes: readonly Operation[],
  query: Readonly<Record<string, string>>,
): Promise<Reading[]> {
  const readings: Reading[] = [];
  const asked = new Set<string>();
  for (let before = -1; before < asked.size; ) {
    before = asked.size;
    for (const operation of routes)
      for (const place of pathsOf(operation.path, readings)) {
        const path = place + queryOf(operation, query);
        if (asked.has(path)) continue;
        asked.add(path);
        const { status, body } = await read(url, token, path);
        if (status === 200) readings.push({ as, route: operation.path, path, body });
      }
  }
  return readings;
}

function queryOf(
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

/** Fills the last parameter of `/units/{id}/codes` from the lists that end in `/units`. */
function pathsOf(route: string, readings: readonly Reading[]): string[] {
  const [, head, name, tail] = /^(.*)\/\{(\w+)\}([^{]*)$/.exec(route) ?? [];
  if (!head || !name) return [route];
  // Signed links to files stand in the answers as whole addresses.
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
    (body.items ?? []).slice(0, FOLLOWED).map((item: Body) => {
      const list = isNested ? path.split("?")[0] : head;
      return `${list}/${encodeURIComponent(item[name] ?? item.id)}${tail}`;
    }),
  );
}
