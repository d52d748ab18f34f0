/** How much waits for staff, managers and providers. */
import {
  type Actor,
  isAdmin,
  isManagerOf,
  isStaffOf,
  staffBuildingsOf,
} from "#shared/actor";
import type { TolerantReader } from "#shared/domain/reader";
import type { Start, Work } from "./schemas.ts";

/** One page of each list is counted. */
const limit = 100;
/** A manager of many buildings must not use up the connections of other services. */
export const BUILDINGS_AT_ONCE = 5;

export async function workOf(reader: TolerantReader, actor: Actor): Promise<Work[]> {
  const staffed = [...new Set(staffBuildingsOf(actor))];
  const managed = staffed.filter((id) => isManagerOf(actor, id));
  const isProvider = actor.roles.some(({ role }) => role === "provider");
  const parts = await Promise.all([
    staffed.length > 0 || isAdmin(actor) ? ofDesk(reader) : [],
    managed.length > 0 ? ofManager(reader, managed) : [],
    isProvider ? ofProvider(reader) : [],
  ]);
  return parts.flat().filter(({ count }) => count > 0);
}

export async function listDangers(
  { list }: TolerantReader,
  actor: Actor,
): Promise<Start["dangers"]> {
  if (staffBuildingsOf(actor).length === 0 && !isAdmin(actor)) return [];
  // The index of this order begins with the urgent tickets.
  const open = await list("tickets.list", { danger: true, sort: "-priority", limit });
  return open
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

async function ofDesk({ one }: TolerantReader): Promise<Work[]> {
  const totals = await one("tickets.totals", { status: ["open", "in_progress"] });
  if (!totals) return [];
  const all = { buildingId: null, isMore: false };
  return [
    { kind: "urgent_tickets", count: totals.byPriority.urgent ?? 0, ...all },
    { kind: "overdue_tickets", count: totals.overdue, ...all },
    { kind: "unassigned_tickets", count: totals.unassigned, ...all },
  ];
}

async function ofManager({ list }: TolerantReader, managed: string[]): Promise<Work[]> {
  const [cases, bookings] = await Promise.all([
    list("community.listCases", { status: "pending", limit }),
    list("booking.list", { status: "pending_approval", limit }),
  ]);
  async function ofBuilding(buildingId: string): Promise<Work[]> {
    const [claims, transfers] = await Promise.all([
      list("residency.listResidencies", { buildingId, status: "pending", limit }),
      list("billing.listTransfers", {
        id: buildingId,
        status: "open",
        direction: "both",
        limit,
      }),
    ]);
    const among = (kind: Work["kind"], page: { buildingId: string }[]): Work => ({
      kind,
      buildingId,
      count: page.filter((one) => one.buildingId === buildingId).length,
      isMore: page.length === limit,
    });
    return [
      among("claims", claims),
      among("moderation_cases", cases),
      among("bookings", bookings),
      among("transfers", transfers),
    ];
  }
  const work: Work[] = [];
  for (let at = 0; at < managed.length; at += BUILDINGS_AT_ONCE) {
    const some = managed.slice(at, at + BUILDINGS_AT_ONCE);
    work.push(...(await Promise.all(some.map(ofBuilding))).flat());
  }
  return work;
}

async function ofProvider({ list }: TolerantReader): Promise<Work[]> {
  const quotes = (["requested", "countered"] as const).map((status) =>
    list("marketplace.listQuotes", { status, limit }),
  );
  const jobs = (["booked", "in_progress", "changes_requested"] as const).map((status) =>
    list("marketplace.listJobs", { status, limit }),
  );
  async function received(
    kind: Work["kind"],
    asked: Promise<{ side: string | null }[]>[],
  ): Promise<Work> {
    const pages = await Promise.all(asked);
    return {
      kind,
      buildingId: null,
      count: pages.flat().filter(({ side }) => side === "provider").length,
      isMore: pages.some((page) => page.length === limit),
    };
  }
  return Promise.all([received("requests", quotes), received("jobs", jobs)]);
}
