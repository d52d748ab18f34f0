/**
 * Finds the read requests that can be sent to an installation with years of data. It tries every GET route of the
 * contracts without a filter, with each of its filters, and for its second page.
 */
import { DAY_MS } from "#backbone/basics";
import { contracts } from "../../../services/contracts.ts";
import { buildRoutes, type Route } from "../../../services/gateway/routes.ts";
import type { ApiResponse, Body } from "../product.ts";
import type { History } from "./history.ts";

const CALLER_ROLES = ["resident", "manager", "provider", "admin"] as const;
type CallerRole = (typeof CALLER_ROLES)[number];

export interface ReadRequest {
  readonly route: Route;
  readonly asker: CallerRole;
  /**
   * A label for the request's variant: `status=open` for an enum filter, `unitId` for any other filter, `cursor` for
   * the second page, or an empty string for no filter.
   */
  readonly filter: string;
  readonly path: string;
}

/**
 * The GET routes to try. Downloads, the change stream and public routes are left out, because they only look up a key
 * or a secret.
 */
export const READING_ROUTES: readonly Route[] = buildRoutes(contracts).filter(
  ({ method, def, download, eventStream }) =>
    method === "GET" && def.access !== "public" && !download && eventStream !== "changes",
);

/**
 * A route normally takes its id from the list with the same name. These are the exceptions: `sagas` uses an id from
 * `events`.
 */
const LIST_NAME_ALIASES: Record<string, string> = { sagas: "events" };

export const describeRequest = ({
  route,
  filter,
  asker: callerRole,
}: ReadRequest): string => `${route.path}${filter && `?${filter}`} as ${callerRole}`;

export const sendRequest = (
  { till: paymentClient, people }: History,
  { asker: callerRole, path }: ReadRequest,
): Promise<ApiResponse> => paymentClient.rest.as(people[callerRole]).get(path);

/** Returns a sample value for each parameter that is not an enum or a boolean. Date ranges cover the last month. */
function buildParamValues(history: History): Record<string, string> {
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
    // These ids match nothing on purpose. Without a suitable index, such a query has to scan all documents.
    subjectId: unitId,
    ticketId: unitId,
    requestId: unitId,
    teamId: unitId,
    aggregateId: unitId,
    correlationId: unitId,
    kind: unitId,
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

const listChoices = (schema: Body): string[] =>
  schema.type === "boolean"
    ? ["true"]
    : (schema.enum ?? schema.items?.enum ?? schema.anyOf?.[0]?.enum ?? []);

/**
 * Tries every request once for each role, and returns those that get the status 200.
 * @param limit the page size
 */
export async function discoverRequests(
  history: History,
  limit: number,
): Promise<ReadRequest[]> {
  const requests: ReadRequest[] = [];
  for (const callerRole of CALLER_ROLES)
    requests.push(...(await discoverForRole(history, callerRole, limit)));
  return requests;
}

async function discoverForRole(
  history: History,
  callerRole: CallerRole,
  limit: number,
): Promise<ReadRequest[]> {
  const values = buildParamValues(history);
  const requests: ReadRequest[] = [];
  /**
   * The first item of each list, by the last segment of the list's path. Routes such as `/tickets/{id}` take their id
   * from it.
   */
  const sampleItems = new Map<string, Body>([["buildings", { id: history.buildingId }]]);
  const untriedRoutes = new Set(
    // The administrator's `/users/me` routes are skipped. The administrator has created every building, so each copy of
    // a building has added sessions to that user.
    READING_ROUTES.filter(
      ({ path }) => callerRole !== "admin" || !path.startsWith("/users/me"),
    ),
  );
  const sortedRoutes = [...untriedRoutes].sort(
    (a, b) => a.inPath.length - b.inPath.length,
  );
  // Two passes are needed, because a route such as `/tickets/{id}` may come before the list that provides its id.
  for (const route of [...sortedRoutes, ...sortedRoutes]) {
    const filledPath = untriedRoutes.has(route) && fillPath(route, sampleItems, values);
    if (!filledPath) continue;
    untriedRoutes.delete(route);
    const queries = buildQueries(route, callerRole, values, limit);
    const { answered: successfulRequests, item } = await tryRoute(
      history,
      { route, asker: callerRole },
      filledPath,
      queries,
    );
    requests.push(...successfulRequests);
    const name = route.path.slice(route.path.lastIndexOf("/") + 1);
    if (item && !sampleItems.has(name)) sampleItems.set(name, item);
  }
  return requests;
}

/**
 * Sends the route's request without a filter, for its second page, and with each filter.
 * @returns the requests that got the status 200, and the first item of the list
 */
async function tryRoute(
  history: History,
  target: Pick<ReadRequest, "route" | "asker">,
  filledPath: string,
  { plain: baseQuery, filters }: Queries,
): Promise<{ answered: ReadRequest[]; item?: Body }> {
  const successfulRequests: ReadRequest[] = [];
  const tryWith = async (filter: string, query: Query): Promise<Body> => {
    const path = `${filledPath}?${new URLSearchParams({ ...baseQuery, ...query })}`;
    const { status, body } = await sendRequest(history, { ...target, filter, path });
    if (status >= 500) throw new Error(`${path}: ${JSON.stringify(body)}`);
    if (status !== 200) return undefined;
    successfulRequests.push({ ...target, filter, path });
    return body;
  };
  const firstPage = await tryWith("", {});
  // Most lists are empty for a provider, so their filters are not worth trying.
  if (
    firstPage === undefined ||
    (target.asker === "provider" && firstPage.items?.length === 0)
  )
    return { answered: successfulRequests };
  if (firstPage.nextCursor) await tryWith("cursor", { cursor: firstPage.nextCursor });
  for (const [filter, query] of filters) await tryWith(filter, query);
  return { answered: successfulRequests, item: firstPage.items?.[0] };
}

/** Returns the route's path with its parameter filled in, or undefined if no value for the parameter is known yet. */
function fillPath(
  { path, inPath: [name] }: Route,
  sampleItems: ReadonlyMap<string, Body>,
  values: Readonly<Record<string, string>>,
): string | undefined {
  if (name === undefined) return path;
  const listName = path.split("/{")[0]?.split("/").at(-1) ?? "";
  const value =
    sampleItems.get(LIST_NAME_ALIASES[listName] ?? listName)?.[name] ?? values[name];
  return value && path.replace(`{${name}}`, encodeURIComponent(value));
}

type Query = Record<string, string>;
interface Queries {
  plain: Query;
  /** The filters to try, each as a pair of a label (such as `status=open`) and the query parameters. */
  filters: [string, Query][];
}

/**
 * Builds the queries to try on a route. Managers add their building to each filter, as the portal does. Administrators
 * use filters only on the routes for operators.
 */
function buildQueries(
  { def, inQuery }: Route,
  callerRole: CallerRole,
  values: Readonly<Query>,
  limit: number,
): Queries {
  const { properties, required = [] } = def.params as Body;
  const pickValues = (...names: string[]): Query =>
    Object.fromEntries(
      names.flatMap((name) => {
        const value = name === "limit" ? String(limit) : values[name];
        if (value === undefined || !inQuery.includes(name)) return [];
        return [[name, properties[name].format === "date" ? value.slice(0, 10) : value]];
      }),
    );
  const baseQuery = pickValues("limit", ...required);
  const isOperatorRoute = ["admin", "observer"].includes(def.access);
  // An export is tried without filters, because it has the same filters as its list.
  if ((callerRole === "admin" && !isOperatorRoute) || def.rest?.file)
    return { plain: baseQuery, filters: [] };
  const buildingQuery = callerRole === "manager" ? pickValues("buildingId") : {};
  const filters = inQuery
    .filter((name) => !(name in baseQuery))
    .flatMap((name): [string, Query][] => {
      const allChoices = listChoices(properties[name]);
      // Of an enum with more than six values, only the first and last are tried. All values of `status` and `sort` are
      // tried, because their costs differ: some statuses collect far more documents than others.
      const isSampled = allChoices.length > 6 && !["status", "sort"].includes(name);
      const choices = isSampled
        ? allChoices.slice(0, 1).concat(allChoices.slice(-1))
        : allChoices;
      if (choices.length > 0)
        return choices.map((choice) => [
          `${name}=${choice}`,
          { ...buildingQuery, [name]: choice },
        ]);
      return name in values ? [[name, { ...buildingQuery, ...pickValues(name) }]] : [];
    });
  // Each sort order is also tried together with the first status, such as `open`, because staff sort their new work.
  const [status] = properties.status ? listChoices(properties.status) : [];
  const sortedFilters = filters.flatMap(([filter, query]): [string, Query][] =>
    query.sort && status ? [[`status=${status}&${filter}`, { ...query, status }]] : [],
  );
  return { plain: baseQuery, filters: [...filters, ...sortedFilters] };
}
