/**
 * The history of changes, written with every change and visible to everybody who can see the ticket. The initial state
 * is in the ticket itself.
 */

import type { Tx } from "#backbone";
import { newId, typedKeys } from "#backbone/basics";
import type { Names } from "#shared/directory/names";
import { declareCollection } from "#shared/mongo/collection";
import { translateReason } from "#shared/reasons";
import type { TicketChanges, TicketDoc } from "./model.ts";

export const history = declareCollection<HistoryDoc>("history");

/** Replaces the id of an assignee who has deleted the account. */
const GONE = "former";

const EDITABLE = typedKeys({
  category: true,
  priority: true,
  title: true,
  description: true,
  unitId: true,
  visitAt: true,
} satisfies Record<keyof TicketChanges, true>);
const FIELDS = [
  ...(["status", "assigneeId", "teamId"] as const),
  ...EDITABLE,
  ...(["deferUntil", "resolution", "rating"] as const),
];
type Field = (typeof FIELDS)[number] | "mergedInto" | "incident";

export interface Change {
  field: Field;
  from: string | null;
  to: string | null;
}
export interface HistoryDoc {
  _id: string;
  ticketId: string;
  at: Date;
  /** A person, `system:tickets`, or null for a former resident. */
  actorId: string | null;
  reason: string | null;
  changes: Change[];
  /** Previous and new assignees. */
  peopleIds: string[];
}

/** Who made a change, and why. */
export interface By {
  actorId: string;
  /** Default: the reason of the change of status. */
  reason?: string | undefined;
}

const told = (value: unknown): string | null =>
  value === null || value === undefined
    ? null
    : value instanceof Date
      ? value.toISOString()
      : String(value);
const numberOf = (ticket: TicketDoc): string | null =>
  ticket.mergedInto ? String(ticket.mergedInto.number) : null;

export function changesOf(before: TicketDoc, after: TicketDoc): Change[] {
  const all: Change[] = [
    ...FIELDS.map((field) => ({
      field,
      from: told(before[field]),
      to: told(after[field]),
    })),
    { field: "mergedInto", from: numberOf(before), to: numberOf(after) },
    {
      field: "incident",
      from: before.incident?.title ?? null,
      to: after.incident?.title ?? null,
    },
  ];
  return all.filter(({ from, to }) => from !== to);
}

export const entryOf = (
  before: TicketDoc,
  after: TicketDoc,
  { actorId, reason }: By,
  at: Date,
): HistoryDoc | undefined => {
  const changes = changesOf(before, after);
  if (changes.length === 0 && reason === undefined) return undefined;
  const ofStep = before.stepAt.getTime() !== after.stepAt.getTime() ? after.reason : null;
  const peopleIds = [before.assigneeId, after.assigneeId].flatMap((id) => id ?? []);
  return {
    _id: newId(),
    ticketId: after._id,
    at,
    actorId,
    reason: reason ?? ofStep,
    changes,
    peopleIds,
  };
};

const isPerson = (field: Field): boolean => field === "assigneeId";
const isPlace = (field: Field): boolean => field === "teamId" || field === "unitId";
const idsOf = (
  docs: readonly HistoryDoc[],
  is: (field: Field) => boolean,
): (string | null)[] =>
  docs.flatMap(({ changes }) =>
    changes.filter(({ field }) => is(field)).flatMap(({ from, to }) => [from, to]),
  );

const isSystem = (actorId: string | null): boolean =>
  actorId?.startsWith("system:") ?? false;

/** People and objects whose names are needed. */
export const namedIn = (docs: readonly HistoryDoc[]) => ({
  people: [
    ...docs.map(({ actorId }) => (isSystem(actorId) ? null : actorId)),
    ...idsOf(docs, isPerson).filter((id) => id !== GONE),
  ],
  units: idsOf(docs, (field) => field === "unitId"),
  own: idsOf(docs, (field) => field === "teamId"),
});

export function viewEntry(
  { _id, at, actorId, reason, changes }: HistoryDoc,
  names: Names,
) {
  const shown = (field: Field, value: string | null): string | null => {
    if (value === null) return null;
    if (isPerson(field)) return names.person(value === GONE ? null : value);
    return isPlace(field) ? names.place(value) : value;
  };
  return {
    id: _id,
    at: at.toISOString(),
    actorId: isSystem(actorId) ? null : actorId,
    actorName: isSystem(actorId) ? "System" : names.person(actorId),
    reason,
    reasonText: translateReason(reason, names.locale),
    changes: changes.map(({ field, from, to }) => ({
      field: isPerson(field) || isPlace(field) ? field.slice(0, -2) : field,
      from: shown(field, from),
      to: shown(field, to),
    })),
  };
}

/** Their changes remain, as those of a former resident. */
export async function forgetInHistory(
  tx: Pick<Tx, "collection">,
  userId: string,
): Promise<void> {
  await history(tx).updateMany({ actorId: userId }, { $set: { actorId: null } });
  for (const { _id, changes, peopleIds } of await history(tx)
    .find({ peopleIds: userId })
    .toArray()) {
    const blank = (value: string | null): string | null =>
      value === userId ? GONE : value;
    const rest = changes.map((change) => ({
      ...change,
      from: blank(change.from),
      to: blank(change.to),
    }));
    await history(tx).updateOne(
      { _id },
      { $set: { changes: rest, peopleIds: peopleIds.filter((id) => id !== userId) } },
    );
  }
}
