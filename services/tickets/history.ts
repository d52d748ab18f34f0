/**
 * A ticket's history, which everybody who can see the ticket may read. A change to a tracked field, such as the status
 * or the assignee, adds an entry. The ticket's creation does not.
 */

import type { Tx } from "#backbone";
import { newId, typedKeys } from "#backbone/basics";
import type { Names } from "#shared/directory/names";
import { declareCollection } from "#shared/mongo/collection";
import { translateReason } from "#shared/reasons";
import type { TicketChanges } from "./edits.ts";
import type { TicketDoc } from "./model.ts";

export const history = declareCollection<HistoryDoc>("history");

/** The value that replaces an assignee's id in the history when that user deletes their account. */
const DELETED_USER = "former";

const EDITABLE_FIELDS = typedKeys({
  category: true,
  priority: true,
  title: true,
  description: true,
  unitId: true,
  visitAt: true,
} satisfies Record<keyof TicketChanges, true>);
const TRACKED_FIELDS = [
  ...(["status", "assigneeId", "teamId"] as const),
  ...EDITABLE_FIELDS,
  ...(["deferUntil", "resolution", "rating"] as const),
];
type Field = (typeof TRACKED_FIELDS)[number] | "mergedInto" | "incident";

export interface Change {
  field: Field;
  from: string | null;
  to: string | null;
}
export interface HistoryDoc {
  _id: string;
  ticketId: string;
  at: Date;
  /**
   * Who made the change: a user's id, a system id such as `system:tickets`, or null if the user has deleted their
   * account.
   */
  actorId: string | null;
  reason: string | null;
  changes: Change[];
  /**
   * The ids of the assignees before and after the change. They are indexed, so that a deleted user's entries can be
   * found.
   */
  peopleIds: string[];
}

/** Who made a change, and why. */
export interface ChangeCause {
  actorId: string;
  /** Why the ticket was changed. If it is omitted for a change of status, the history uses the ticket's own `reason`. */
  reason?: string | undefined;
}

const formatValue = (value: unknown): string | null =>
  value === null || value === undefined
    ? null
    : value instanceof Date
      ? value.toISOString()
      : String(value);
const getMainTicketNumber = (ticket: TicketDoc): string | null =>
  ticket.mergedInto ? String(ticket.mergedInto.number) : null;

export function listChanges(before: TicketDoc, after: TicketDoc): Change[] {
  const candidates: Change[] = [
    ...TRACKED_FIELDS.map((field) => ({
      field,
      from: formatValue(before[field]),
      to: formatValue(after[field]),
    })),
    {
      field: "mergedInto",
      from: getMainTicketNumber(before),
      to: getMainTicketNumber(after),
    },
    {
      field: "incident",
      from: before.incident?.title ?? null,
      to: after.incident?.title ?? null,
    },
  ];
  return candidates.filter(({ from, to }) => from !== to);
}

export const buildHistoryEntry = (
  before: TicketDoc,
  after: TicketDoc,
  { actorId, reason }: ChangeCause,
  at: Date,
): HistoryDoc | undefined => {
  const changes = listChanges(before, after);
  if (changes.length === 0 && reason === undefined) return undefined;
  const statusReason =
    before.stepAt.getTime() !== after.stepAt.getTime() ? after.reason : null;
  const peopleIds = [before.assigneeId, after.assigneeId].flatMap((id) => id ?? []);
  return {
    _id: newId(),
    ticketId: after._id,
    at,
    actorId,
    reason: reason ?? statusReason,
    changes,
    peopleIds,
  };
};

const isPersonField = (field: Field): boolean => field === "assigneeId";
const isUnitOrTeamField = (field: Field): boolean =>
  field === "teamId" || field === "unitId";
const collectIds = (
  docs: readonly HistoryDoc[],
  isWantedField: (field: Field) => boolean,
): (string | null)[] =>
  docs.flatMap(({ changes }) =>
    changes
      .filter(({ field }) => isWantedField(field))
      .flatMap(({ from, to }) => [from, to]),
  );

const isSystem = (actorId: string | null): boolean =>
  actorId?.startsWith("system:") ?? false;

/** Returns the ids of the people, units and teams (`localObjects`) whose names are needed to show these history entries. */
export const collectNameIds = (docs: readonly HistoryDoc[]) => ({
  people: [
    ...docs.map(({ actorId }) => (isSystem(actorId) ? null : actorId)),
    ...collectIds(docs, isPersonField).filter((id) => id !== DELETED_USER),
  ],
  units: collectIds(docs, (field) => field === "unitId"),
  localObjects: collectIds(docs, (field) => field === "teamId"),
});

export function viewHistoryEntry(
  { _id, at, actorId, reason, changes }: HistoryDoc,
  names: Names,
) {
  const toDisplayValue = (field: Field, value: string | null): string | null => {
    if (value === null) return null;
    if (isPersonField(field)) return names.person(value === DELETED_USER ? null : value);
    return isUnitOrTeamField(field) ? names.place(value) : value;
  };
  return {
    id: _id,
    at: at.toISOString(),
    actorId: isSystem(actorId) ? null : actorId,
    actorName: isSystem(actorId) ? "System" : names.person(actorId),
    reason,
    reasonText: translateReason(reason, names.locale),
    changes: changes.map(({ field, from, to }) => ({
      field:
        isPersonField(field) || isUnitOrTeamField(field) ? field.slice(0, -2) : field,
      from: toDisplayValue(field, from),
      to: toDisplayValue(field, to),
    })),
  };
}

/** Removes a deleted user's id from all history entries. The entries are kept, and show a "former resident" instead. */
export async function removeUserFromHistory(
  tx: Pick<Tx, "collection">,
  userId: string,
): Promise<void> {
  await history(tx).updateMany({ actorId: userId }, { $set: { actorId: null } });
  for (const { _id, changes, peopleIds } of await history(tx)
    .find({ peopleIds: userId })
    .toArray()) {
    const anonymise = (value: string | null): string | null =>
      value === userId ? DELETED_USER : value;
    const anonymisedChanges = changes.map((change) => ({
      ...change,
      from: anonymise(change.from),
      to: anonymise(change.to),
    }));
    await history(tx).updateOne(
      { _id },
      {
        $set: {
          changes: anonymisedChanges,
          peopleIds: peopleIds.filter((id) => id !== userId),
        },
      },
    );
  }
}
