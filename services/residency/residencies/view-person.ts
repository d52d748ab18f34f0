import type { Occupant } from "../spreadsheets/export-rows.ts";

export const JOINED_STATUS_FILTER = { $in: ["verified" as const, "upcoming" as const] };

function computeStatus({ entry, residency, row: { to } }: Occupant, today: string) {
  if (residency) return residency.status === "upcoming" ? "upcoming" : "joined";
  if (to && to < today) return "left";
  return entry?.invitation ? "invited" : "listed";
}

export function viewPerson(person: Occupant, today: string) {
  const { entry, residency, row } = person;
  return {
    status: computeStatus(person, today),
    contactId: entry?.id ?? null,
    residencyId: residency?._id ?? null,
    userId: residency?.userId ?? null,
    name: row.name ?? null,
    email: row.email ?? null,
    phone: row.phone ?? null,
    relation: row.relation ?? "tenant",
    from: row.from ?? null,
    to: row.to ?? null,
    invitedAt: entry?.invitation?.sentAt.toISOString() ?? null,
    loginDeletedAt: (!residency && entry?.formerLogin?.deletedAt.toISOString()) || null,
  } as const;
}
