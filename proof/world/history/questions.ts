/** What people ask of a history: every GET route of the contracts, plain, with each of its filters, and its second page. */
import { DAY_MS } from "#backbone/basics";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes, type Route } from "../../../services/gateway/routes.ts";
import type { Answer, Body } from "../product.ts";
import type { History } from "./history.ts";

const ASKERS = ["resident", "manager", "provider", "admin"] as const;
type Asker = (typeof ASKERS)[number];

export interface Question {
  readonly route: Route;
  readonly asker: Asker;
  /** `status=open` for a choice, `unitId` for other values, `cursor` for the second page, or nothing. */
  readonly filter: string;
  readonly path: string;
}

/** Streams and files are read by their key, and public routes by a secret. */
export const READING_ROUTES: readonly Route[] = buildRoutes(contracts).filter(
  ({ method, def, download, eventStream }) =>
    method === "GET" && def.access !== "public" && !download && eventStream !== "changes",
);

/** Routes whose ids come from a list of another name. */
const LISTED_IN: Record<string, string> = { sagas: "events" };

export const nameOf = ({ route, filter, asker }: Question): string =>
  `${route.path}${filter && `?${filter}`} as ${asker}`;

export const ask = (
  { till, people }: History,
  { asker, path }: Question,
): Promise<Answer> => till.rest.as(people[asker]).get(path);

/** The value of each parameter that is no choice. Periods are the last month. */
function valuesOf(history: History): Record<string, string> {
  const { buildingId, unitId, resourceId, people, listing } = history;
  const now = history.now();
  const [from, to] = [
    new Date(now.getTime() - 31 * DAY_MS).toISOString(),
    now.toISOString(),
  ];
  return {
    buildingId,
    unitId,
    resourceId,
    providerId: listing.providerId,
    assigneeId: people.staff.id,
    authorId: people.neighbour.id,
    payerId: people.resident.id,
    userId: people.resident.id,
    actorId: people.admin.id,
    ids: people.resident.id,
    buildingIds: buildingId,
    // Ids that nothing has: a search for them ends only where an index ends it.
    subjectId: unitId,
    ticketId: unitId,
    requestId: unitId,
    teamId: unitId,
    aggregateId: unitId,
    correlationId: unitId,
    from,
    createdFrom: from,
    dueFrom: from,
    issuedFrom: from,
    updatedSince: from,
    to,
    createdTo: to,
    dueTo: to,
    issuedTo: to,
    date: to,
    until: to,
    endedFrom: from,
    endedTo: to,
    q: "water",
    text: "water",
    email: people.resident.email,
    number: "1",
    eventType: "ticket.created",
    action: "ticket.created",
    channel: "email",
    period: to.slice(0, 7),
    month: to.slice(0, 7),
    timeZone: "Europe/London",
  };
}

const choicesOf = (schema: Body): string[] =>
  schema.type === "boolean"
    ? ["true"]
    : (schema.enum ?? schema.items?.enum ?? schema.anyOf?.[0]?.enum ?? []);

/**
 * Asks everything once, and keeps what is answered with 200.
 * @param limit the size of a page
 */
export async function questionsOf(history: History, limit: number): Promise<Question[]> {
  const questions: Question[] = [];
  for (const asker of ASKERS) questions.push(...(await askedBy(history, asker, limit)));
  return questions;
}

async function askedBy(
  history: History,
  asker: Asker,
  limit: number,
): Promise<Question[]> {
  const values = valuesOf(history);
  const questions: Question[] = [];
  /** An item of each list, by the last segment of its path. */
  const seen = new Map<string, Body>([["buildings", { id: history.buildingId }]]);
  const waiting = new Set(
    // The administrator has built every building, and so has the sessions of all copies.
    READING_ROUTES.filter(
      ({ path }) => asker !== "admin" || !path.startsWith("/users/me"),
    ),
  );
  const byDepth = [...waiting].sort((a, b) => a.inPath.length - b.inPath.length);
  // A list may come after the routes of its items.
  for (const route of [...byDepth, ...byDepth]) {
    const place = waiting.has(route) && placeOf(route, seen, values);
    if (!place) continue;
    waiting.delete(route);
    const queries = queriesOf(route, asker, values, limit);
    const { answered, item } = await tryRoute(history, { route, asker }, place, queries);
    questions.push(...answered);
    const name = route.path.slice(route.path.lastIndexOf("/") + 1);
    if (item && !seen.has(name)) seen.set(name, item);
  }
  return questions;
}

/** @returns the questions that were answered, and the first item of the list */
async function tryRoute(
  history: History,
  who: Pick<Question, "route" | "asker">,
  place: string,
  { plain, filters }: Queries,
): Promise<{ answered: Question[]; item?: Body }> {
  const answered: Question[] = [];
  const tryWith = async (filter: string, query: Query): Promise<Body> => {
    const path = `${place}?${new URLSearchParams({ ...plain, ...query })}`;
    const { status, body } = await ask(history, { ...who, filter, path });
    if (status >= 500) throw new Error(`${path}: ${JSON.stringify(body)}`);
    if (status !== 200) return undefined;
    answered.push({ ...who, filter, path });
    return body;
  };
  const first = await tryWith("", {});
  // Most lists hold nothing for a provider.
  if (first === undefined || (who.asker === "provider" && first.items?.length === 0))
    return { answered };
  if (first.nextCursor) await tryWith("cursor", { cursor: first.nextCursor });
  for (const [filter, query] of filters) await tryWith(filter, query);
  return { answered, item: first.items?.[0] };
}

/** @returns the path with its parameter filled in, if a list has shown a value for it */
function placeOf(
  { path, inPath: [name] }: Route,
  seen: ReadonlyMap<string, Body>,
  values: Readonly<Record<string, string>>,
): string | undefined {
  if (name === undefined) return path;
  const list = path.split("/{")[0]?.split("/").at(-1) ?? "";
  const value = seen.get(LISTED_IN[list] ?? list)?.[name] ?? values[name];
  return value && path.replace(`{${name}}`, encodeURIComponent(value));
}

type Query = Record<string, string>;
interface Queries {
  plain: Query;
  /** By the name that `Question.filter` gets. */
  filters: [string, Query][];
}

/** Managers filter within their building, as the portal does. Administrators filter only the operators' lists. */
function queriesOf(
  { def, inQuery }: Route,
  asker: Asker,
  values: Readonly<Query>,
  limit: number,
): Queries {
  const { properties, required = [] } = def.params as Body;
  const given = (...names: string[]): Query =>
    Object.fromEntries(
      names.flatMap((name) => {
        const value = name === "limit" ? String(limit) : values[name];
        if (value === undefined || !inQuery.includes(name)) return [];
        return [[name, properties[name].format === "date" ? value.slice(0, 10) : value]];
      }),
    );
  const plain = given("limit", ...required);
  const isOperators = ["admin", "observer"].includes(def.access);
  // An export has the filters of its list.
  if ((asker === "admin" && !isOperators) || def.rest?.file)
    return { plain, filters: [] };
  const within = asker === "manager" ? given("buildingId") : {};
  const filters = inQuery
    .filter((name) => !(name in plain))
    .flatMap((name): [string, Query][] => {
      const all = choicesOf(properties[name]);
      // Statuses differ in how they pile up. Of other long enumerations, two stand for all.
      const isSampled = all.length > 6 && !["status", "sort"].includes(name);
      const choices = isSampled ? all.slice(0, 1).concat(all.slice(-1)) : all;
      if (choices.length > 0)
        return choices.map((one) => [`${name}=${one}`, { ...within, [name]: one }]);
      return name in values ? [[name, { ...within, ...given(name) }]] : [];
    });
  // A desk is sorted within the first status, which is that of new work.
  const [status] = properties.status ? choicesOf(properties.status) : [];
  const sorted = filters.flatMap(([filter, query]): [string, Query][] =>
    query.sort && status ? [[`status=${status}&${filter}`, { ...query, status }]] : [],
  );
  return { plain, filters: [...filters, ...sorted] };
}
