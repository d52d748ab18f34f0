/** Defines which routes an API key may call, and which scope, such as `tickets:read`, it needs for each route. */

/**
 * The first path segments of the routes that an API key may call. Routes for accounts, API keys and operations are not
 * listed, because they need a logged-in person.
 */
const AREAS = [
  "buildings",
  "units",
  "residencies",
  "tickets",
  "resources",
  "bookings",
  "posts",
  "comments",
  "webhook-endpoints",
] as const;

/**
 * The narrower scopes into which the routes under `/buildings` are divided: `finance` for money, `staff` for appointing
 * people to roles, and `premises` for everything else.
 */
const BUILDING_SUBSCOPES = ["finance", "staff", "premises"] as const;
type BuildingSubscope = (typeof BUILDING_SUBSCOPES)[number];

/**
 * The narrower scope of a route under `/buildings`, by the service that handles the route. So a new billing route gets
 * the scope `finance` without being listed here.
 */
const SUBSCOPE_BY_SERVICE: Readonly<Record<string, BuildingSubscope>> = {
  billing: "finance",
  marketplace: "finance",
  iam: "staff",
};

/**
 * Actions that people perform for themselves, such as rating a ticket. An API key may not call them, because it would
 * act in its owner's name.
 */
const PERSONAL_ACTIONS: ReadonlySet<string> = new Set([
  "residency.claim",
  "residency.listOffers",
  "residency.requestPartner",
  "tickets.rate",
  "booking.joinWaiting",
  "community.readPost",
]);

export type Scope = `${(typeof AREAS)[number] | BuildingSubscope}:${"read" | "write"}`;
export const SCOPES: Scope[] = [...AREAS, ...BUILDING_SUBSCOPES].flatMap((area) => [
  `${area}:read` as const,
  `${area}:write` as const,
]);

const formatScope = (area: string | undefined, method: string): string =>
  `${area}:${method === "GET" ? "read" : "write"}`;

/**
 * Returns the widest scope that permits a request, such as `tickets:read` for `GET /tickets/{id}`.
 * @param path the route's path without the prefix `/api/v1`
 */
export const getWidestScope = (method: string, path: string): string =>
  formatScope(path.split("/")[1], method);

interface ScopeParams {
  service: string;
  /** The action's full name, such as `tickets.create`. */
  action: string;
  method: string;
  path: string;
}

/**
 * Returns the scopes that allow an API key to call a route, the narrowest first. The key needs any one of them. An
 * empty list means that no API key may call the route.
 */
export function listAcceptedScopes({
  service,
  action,
  method,
  path,
}: ScopeParams): string[] {
  const area = AREAS.find((candidate) => candidate === path.split("/")[1]);
  if (!area || PERSONAL_ACTIONS.has(action)) return [];
  const subscopes =
    area === "buildings" ? [SUBSCOPE_BY_SERVICE[service] ?? "premises"] : [];
  return [...subscopes, area].map((scopeName) => formatScope(scopeName, method));
}
