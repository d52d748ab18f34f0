/** Retiring a unit ends its people's rights at once. They stay its payers up to its last day. */
import { DateTime } from "luxon";
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { ResultOf } from "#shared/contract";
import type { History } from "#shared/dated";
import type { ContactDoc } from "../contacts/contacts.ts";
import { PAYING } from "../contacts/records.ts";
import type { ResidencyDoc } from "../model.ts";
import { removedContacts } from "../repository.ts";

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
      ...{ _id: newId(), email: null, phone: null, removedAt: tx.now },
      ...((entry.userId || paired.has(entry.id ?? "")) && {
        name: null,
        formerNames: [],
      }),
    }));
  if (kept.length > 0) await removedContacts(tx).insertMany(kept);
}

/** After a restore the people are entered again, so the old entries count only for the days before a real break. Pure. */
export function extendToLastDay(
  one: Occupant,
  { changes }: History<boolean>,
): Occupant[] {
  const at = changes.findIndex((change) => !change.value && change.at === one.until);
  const [removal, restore] = at < 0 ? [] : changes.slice(at);
  if (removal && !restore?.value) return [{ ...one, until: null }];
  if (
    removal?.from &&
    restore &&
    removal.from < (restore.from ?? restore.at.slice(0, 10))
  ) {
    const lastDay = DateTime.fromISO(removal.from)
      .minus({ days: 1 })
      .toFormat("yyyy-MM-dd");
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
