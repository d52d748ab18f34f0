/** The people of a retired unit have no rights. They stay its payers up to its last day. */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { ResultOf } from "#shared/contract";
import { type ContactDoc, listRecordIds } from "../contacts/contacts.ts";
import { PAYING } from "../contacts/records.ts";
import type { ResidencyDoc, UseChange } from "../model.ts";
import { removedContacts } from "../repository.ts";
import { shiftDay } from "../units/days.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];

/** Keeps no way to reach them, and no name of somebody with a login, since deleting that would not erase it. */
export async function keepLastPayers(
  tx: Tx<"residency">,
  listed: readonly ContactDoc[],
  residents: readonly ResidencyDoc[],
): Promise<void> {
  const paired = new Set(residents.flatMap(({ contactId }) => contactId ?? []));
  const kept = listed
    .filter(({ relation }) => PAYING.includes(relation ?? "tenant"))
    .map(({ invitation: _, ...entry }) => ({
      ...entry,
      _id: newId(),
      email: null,
      phone: null,
      removedAt: tx.now,
      ...((entry.userId || listRecordIds(entry).some((id) => paired.has(id))) && {
        name: null,
        formerNames: [],
      }),
    }));
  if (kept.length > 0) await removedContacts(tx).insertMany(kept);
}

/** After a break the people are entered again, so the old entries count only for the days before it. Pure. */
export function extendToLastDay(
  one: Occupant,
  { changes }: { changes: readonly UseChange[] },
): Occupant[] {
  const at = changes.findIndex(
    ({ value, at, clearedAt = at }) => !value && clearedAt === one.until,
  );
  const [removal, restore] = at < 0 ? [] : changes.slice(at);
  if (removal && !restore?.value) return [{ ...one, until: null }];
  if (
    removal?.from &&
    restore &&
    removal.from < (restore.from ?? restore.at.slice(0, 10))
  ) {
    const lastDay = shiftDay(removal.from, -1);
    const { recordId: _, ...rest } = one;
    return [
      {
        ...rest,
        to: one.to !== null && one.to < lastDay ? one.to : lastDay,
        until: null,
      },
    ];
  }
  return one.userId === null && one.until !== null ? [] : [one];
}
