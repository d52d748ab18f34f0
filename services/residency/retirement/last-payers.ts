/**
 * Keeps a retired unit's owners and tenants known to the billing service. They lose their access, but still owe the
 * fees up to the unit's last day.
 */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { ResultOf } from "#shared/contract";
import { type ContactDoc, listRecordIds } from "../contacts/contacts.ts";
import { PAYING_RELATIONS } from "../contacts/payer-records.ts";
import type { ResidencyDoc, UnitUseChange } from "../model.ts";
import { removedContacts } from "../repository.ts";
import { shiftDay } from "../units/days.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];

/**
 * Copies the owners and tenants to the collection of removed contacts, without e-mail addresses and phone numbers. A
 * person with a user account is copied without a name too, because deleting the account would not erase this copy.
 */
export async function archivePayers(
  tx: Tx<"residency">,
  contacts: readonly ContactDoc[],
  residents: readonly ResidencyDoc[],
): Promise<void> {
  const matchedIds = new Set(residents.flatMap(({ contactId }) => contactId ?? []));
  const archivedContacts = contacts
    .filter(({ relation }) => PAYING_RELATIONS.includes(relation ?? "tenant"))
    .map(({ invitation: _, ...entry }) => ({
      ...entry,
      _id: newId(),
      email: null,
      phone: null,
      removedAt: tx.now,
      ...((entry.userId || listRecordIds(entry).some((id) => matchedIds.has(id))) && {
        name: null,
        formerNames: [],
      }),
    }));
  if (archivedContacts.length > 0) await removedContacts(tx).insertMany(archivedContacts);
}

/**
 * Adjusts an occupant whose stay was cut short by the unit's retirement, so that they are charged up to the unit's last
 * day. If the unit was used again after a break, the occupant counts only for the days before the break, because people
 * are then entered anew.
 */
export function extendToLastDay(
  occupant: Occupant,
  { changes }: { changes: readonly UnitUseChange[] },
): Occupant[] {
  const at = changes.findIndex(
    ({ value, at, clearedAt = at }) => !value && clearedAt === occupant.until,
  );
  const [removal, restore] = at < 0 ? [] : changes.slice(at);
  if (removal && !restore?.value) return [{ ...occupant, until: null }];
  if (
    removal?.from &&
    restore &&
    removal.from < (restore.from ?? restore.at.slice(0, 10))
  ) {
    const lastDay = shiftDay(removal.from, -1);
    const { recordId: _, ...rest } = occupant;
    return [
      {
        ...rest,
        to: occupant.to !== null && occupant.to < lastDay ? occupant.to : lastDay,
        until: null,
      },
    ];
  }
  return occupant.userId === null && occupant.until !== null ? [] : [occupant];
}
