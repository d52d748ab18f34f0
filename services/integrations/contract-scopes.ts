/** Which routes an API key may use, and with which scopes. */

/** First path segments that an API key can access. Accounts, keys and operations require a person's login. */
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

/** `buildings` consists of these: money, appointments, and everything else. */
const PARTS = ["finance", "staff", "premises"] as const;
type Part = (typeof PARTS)[number];

/** By the service that answers, so that a new route about money needs no entry. */
const PART_OF_SERVICE: Readonly<Record<string, Part>> = {
  billing: "finance",
  marketplace: "finance",
  iam: "staff",
};

/** What people do for themselves. A key would do it in its owner's name. */
const PERSONAL: ReadonlySet<string> = new Set([
  "residency.claim",
  "residency.listOffers",
  "tickets.rate",
  "booking.joinWaiting",
  "community.readPost",
]);

export type Scope = `${(typeof AREAS)[number] | Part}:${"read" | "write"}`;
export const SCOPES: Scope[] = [...AREAS, ...PARTS].flatMap((area) => [
  `${area}:read` as const,
  `${area}:write` as const,
]);

const scopeIn = (area: string | undefined, method: string): string =>
  `${area}:${method === "GET" ? "read" : "write"}`;

/**
 * The widest scope that permits a request.
 * @param path without the prefix: `/tickets/{id}`
 */
export const scopeOf = (method: string, path: string): string =>
  scopeIn(path.split("/")[1], method);

interface ScopeParams {
  service: string;
  /** With the service: `tickets.create`. */
  action: string;
  method: string;
  path: string;
}

/** The scopes of which a key needs one, the narrowest first. None: the route is for people only. */
export function scopesFor({ service, action, method, path }: ScopeParams): string[] {
  const area = AREAS.find((one) => one === path.split("/")[1]);
  if (!area || PERSONAL.has(action)) return [];
  const parts = area === "buildings" ? [PART_OF_SERVICE[service] ?? "premises"] : [];
  return [...parts, area].map((one) => scopeIn(one, method));
}
