/** Counts the work that waits for staff, managers and providers, for the app's start page. */
import {
  type Actor,
  isAdmin,
  isManagerOf,
  isStaffOf,
  staffBuildingsOf,
} from "#shared/actor";
import type { TolerantReader } from "#shared/domain/reader";
import type { Start, WorkCount } from "./schemas.ts";

/** The page size. Only the first page of each list is counted, and `isMore` is set if that page is full. */
const limit = 100;

export async function countWork(
  reader: TolerantReader,
  actor: Actor,
): Promise<WorkCount[]> {
  const staffBuildingIds = [...new Set(staffBuildingsOf(actor))];
  const managedBuildingIds = staffBuildingIds.filter((id) => isManagerOf(actor, id));
  const isProvider = actor.roles.some(({ role }) => role === "provider");
  const parts = await Promise.all([
    staffBuildingIds.length > 0 || isAdmin(actor) ? countTicketWork(reader) : [],
    managedBuildingIds.length > 0 ? countManagerWork(reader, managedBuildingIds) : [],
    managedBuildingIds.length > 0 || isAdmin(actor) ? countDisputes(reader) : [],
    isProvider ? countProviderWork(reader) : [],
  ]);
  return parts.flat().filter(({ count }) => count > 0);
}

export async function listDangers(
  { list }: TolerantReader,
  actor: Actor,
): Promise<Start["dangers"]> {
  if (staffBuildingsOf(actor).length === 0 && !isAdmin(actor)) return [];
  // Tickets that report a danger are urgent. Sorting by priority makes the tickets service read the urgent tickets
  // first, so this query is fast.
  const dangerTickets = await list("tickets.list", {
    danger: true,
    sort: "-priority",
    limit,
  });
  return dangerTickets
    .filter(({ buildingId }) => isStaffOf(actor, buildingId))
    .map(({ id, title, buildingId, buildingName, unitName, danger }) => ({
      id,
      title,
      buildingId,
      buildingName,
      unitName,
      danger,
    }));
}

async function countTicketWork({ get: tryCall }: TolerantReader): Promise<WorkCount[]> {
  const totals = await tryCall("tickets.totals", { status: ["open", "in_progress"] });
  if (!totals) return [];
  const commonFields = { buildingId: null, isMore: false };
  return [
    { kind: "urgent_tickets", count: totals.byPriority.urgent ?? 0, ...commonFields },
    { kind: "overdue_tickets", count: totals.overdue, ...commonFields },
    { kind: "unassigned_tickets", count: totals.unassigned, ...commonFields },
  ];
}

async function countManagerWork(
  { get: tryCall, list }: TolerantReader,
  buildingIds: string[],
): Promise<WorkCount[]> {
  const [cases, bookings, claims, transfers] = await Promise.all([
    list("community.listCases", { status: "pending", limit }),
    list("booking.list", { status: "pending_approval", limit }),
    tryCall("residency.countClaims", { buildingIds }),
    tryCall("billing.countOpenTransfers", { buildingIds }),
  ]);
  return buildingIds.flatMap((buildingId, index) => {
    const fromPage = (kind: WorkCount["kind"], page: { buildingId: string }[]) => ({
      kind,
      buildingId,
      count: page.filter((item) => item.buildingId === buildingId).length,
      isMore: page.length === limit,
    });
    const fromCount = (kind: WorkCount["kind"], count = 0) => ({
      kind,
      buildingId,
      count: Math.min(count, limit),
      isMore: count >= limit,
    });
    return [
      fromCount("claims", claims?.counts[index]),
      fromPage("moderation_cases", cases),
      fromPage("bookings", bookings),
      fromCount("transfers", transfers?.counts[index]),
    ];
  });
}

async function countDisputes({ list }: TolerantReader): Promise<WorkCount[]> {
  const jobs = await list("marketplace.listJobs", { status: "disputed", limit });
  const count = jobs.filter(({ canDecide }) => canDecide).length;
  return [{ kind: "disputes", buildingId: null, count, isMore: jobs.length === limit }];
}

async function countProviderWork({ list }: TolerantReader): Promise<WorkCount[]> {
  const quotes = (["requested", "countered"] as const).map((status) =>
    list("marketplace.listQuotes", { status, limit }),
  );
  const jobs = (["booked", "in_progress", "changes_requested"] as const).map((status) =>
    list("marketplace.listJobs", { status, limit }),
  );
  async function countAsProvider(
    kind: WorkCount["kind"],
    pendingPages: Promise<{ side: string | null }[]>[],
  ): Promise<WorkCount> {
    const pages = await Promise.all(pendingPages);
    return {
      kind,
      buildingId: null,
      count: pages.flat().filter(({ side }) => side === "provider").length,
      isMore: pages.some((page) => page.length === limit),
    };
  }
  return Promise.all([
    countAsProvider("requests", quotes),
    countAsProvider("jobs", jobs),
  ]);
}
