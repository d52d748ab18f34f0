/** A quarter's worth of repairs in the demo building. The API dates a ticket itself, so they are all of one day. */
import type { Account } from "./client.ts";

const STATUSES = ["open", "in_progress", "resolved", "closed"] as const;

interface Report {
  /** A flat, or else a common area. */
  place: string;
  category: string;
  title: string;
  description: string;
  status: (typeof STATUSES)[number];
  resolution?: string;
  priority?: string;
}

const REPORTS: readonly Report[] = [
  {
    place: "B 0.02",
    category: "plumbing",
    title: "Toilet keeps running",
    description: "The cistern refills every few minutes.",
    status: "closed",
    resolution: "The valve was replaced.",
  },
  {
    place: "Entrance",
    category: "security",
    title: "Front door does not latch",
    description: "It has to be pulled shut.",
    status: "closed",
    resolution: "The door closer was adjusted.",
  },
  {
    place: "A 4.01",
    category: "heating",
    title: "Radiators gurgle",
    description: "Mostly in the morning.",
    status: "closed",
    resolution: "All radiators were bled.",
  },
  {
    place: "Yard",
    category: "cleaning",
    title: "Old mattress by the bins",
    description: "It has been there for a week.",
    status: "closed",
    resolution: "The city has fetched it.",
  },
  {
    place: "B 2.01",
    category: "electrical",
    title: "Doorbell is silent",
    description: "Parcels go to the neighbours.",
    status: "closed",
    resolution: "A loose contact was fixed.",
  },
  {
    place: "Laundry",
    category: "appliance",
    title: "Washing machine does not spin",
    description: "The left one stops with error 18.",
    status: "closed",
    resolution: "A sock was taken out of the pump.",
  },
  {
    place: "A 0.01",
    category: "structural",
    title: "Roller shutter is jammed",
    description: "The one in the living room.",
    status: "closed",
    resolution: "It has a new belt.",
  },
  {
    place: "B 3.02",
    category: "plumbing",
    title: "Shower drains slowly",
    description: "A plunger has not helped.",
    status: "resolved",
    resolution: "The trap was cleaned.",
  },
  {
    place: "Entrance",
    category: "other",
    title: "Name missing on a letter box",
    description: "It should say Silva.",
    status: "resolved",
    resolution: "The new sign is up.",
  },
  {
    place: "Lift",
    category: "elevator",
    title: "Lift door closes too fast",
    description: "It is hard to get in with a pram.",
    status: "in_progress",
    priority: "high",
  },
  {
    place: "B 4.01",
    category: "structural",
    title: "Damp patch on the ceiling",
    description: "It grows after heavy rain.",
    status: "in_progress",
    priority: "high",
  },
  {
    place: "A 3.01",
    category: "electrical",
    title: "Intercom is too quiet",
    description: "Visitors are hard to understand.",
    status: "in_progress",
  },
  {
    place: "B 1.02",
    category: "plumbing",
    title: "Low pressure in the bathroom",
    description: "The kitchen tap is fine.",
    status: "open",
  },
  {
    place: "A 3.02",
    category: "structural",
    title: "Draught at the balcony door",
    description: "The seal has come off.",
    status: "open",
  },
  {
    place: "B 4.02",
    category: "noise",
    title: "Fan on the roof hums",
    description: "It can be heard in the bedroom.",
    status: "open",
  },
  {
    place: "Yard",
    category: "cleaning",
    title: "Paper bin is always full",
    description: "A second one would help.",
    status: "open",
    priority: "low",
  },
  {
    place: "Laundry",
    category: "appliance",
    title: "Dryer takes no coins",
    description: "They fall straight through.",
    status: "open",
    priority: "low",
  },
];

/** Adds only the tickets and steps that are missing. */
export async function seedTickets(
  manager: Account,
  staff: Account,
  buildingId: string,
  owners: readonly { unit: string; name: string }[],
): Promise<void> {
  const places = await ensurePlaces(manager, `/buildings/${buildingId}`);
  const { items } = await manager.call(
    "GET",
    `/tickets?buildingId=${buildingId}&limit=100`,
  );
  for (const { place, status, resolution, ...report } of REPORTS) {
    const owner = owners.find(({ unit }) => unit === place);
    const ticket =
      items.find(({ title }: Report) => title === report.title) ??
      (await manager.call("POST", "/tickets", {
        ...report,
        unitId: places.get(place),
        ...(owner && { caller: { name: owner.name } }),
      }));
    const reached = STATUSES.indexOf(ticket.status);
    // Somebody has deferred or cancelled it.
    if (reached < 0) continue;
    const path = `/tickets/${ticket.id}`;
    for (const to of STATUSES.slice(reached + 1, STATUSES.indexOf(status) + 1)) {
      if (to === "in_progress" && !ticket.assigneeId)
        await manager.call("POST", `${path}/assign`, { assigneeId: staff.id });
      await (to === "closed" ? manager : staff).call("POST", `${path}/transitions`, {
        to,
        ...(to === "resolved" && { resolution }),
      });
    }
  }
}

/** @returns the ids of flats and common areas, by name */
async function ensurePlaces(
  manager: Account,
  building: string,
): Promise<Map<string, string>> {
  const places = new Map<string, string>();
  for (const kind of ["units", "common-areas"]) {
    const { items } = await manager.call("GET", `${building}/${kind}?limit=100`);
    for (const { name, id } of items) places.set(name, id);
  }
  for (const { place: name } of REPORTS) {
    if (places.has(name)) continue;
    const { id } = await manager.call("POST", `${building}/common-areas`, { name });
    places.set(name, id);
  }
  return places;
}
