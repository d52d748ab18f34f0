/**
 * Keeps a retired unit's owners and tenants known to the billing service. They lose their access, but still owe the
 * fees up to the unit's last day.
 */
import type { Tx } from "#backbone";
import { newId } from "#backbone/basics";
import type { ResultOf } from "#shared/contract";
import { addDays } from "#shared/days";
import { type ContactDoc, listRecordIds } from "../contacts/contacts.ts";
import { PAYING_RELATIONS } from "../contacts/payer-records.ts";
import { withoutPredecessorDetails } from "../contacts/predecessor-details.ts";
import type { ResidencyDoc, UnitUseChange } from "../model.ts";
import { removedContacts } from "../repository.ts";

type Occupant = ResultOf<"residency.occupancy">["people"][number];

/**
 * Copies a retired unit's owners and tenants to the collection of removed contacts, without e-mail addresses and phone
 * numbers. If the person has a user account, the name is left out too, because deleting the account would not erase
 * this copy.
 */
export async function archivePayers(
  tx: Tx<"residency">,
  contacts: readonly ContactDoc[],
  residents: readonly ResidencyDoc[],
): Promise<void> {
  const matchedIds = new Set(residents.flatMap(({ contactId }) => contactId ?? []));
  const archivedContacts = contacts
    .filter(({ relation }) => PAYING_RELATIONS.includes(relation ?? "tenant"))
    .map((contact) => withoutPredecessorDetails(contact))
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
 * Adjusts the dates of a person who was moved out by the unit's retirement, for the calculation of fees. While the unit
 * stays retired, the move-out time (`until`) is cleared, so that the person is charged up to the unit's last day. If
 * the unit was used again after a break, the person's stay ends before that break.
 */
export function extendToLastDay(
  occupant: Occupant,
  { changes }: { changes: readonly UnitUseChange[] },
): Occupant[] {
  const retirementIndex = changes.findIndex(
    ({ value, at, clearedAt = at }) => !value && clearedAt === occupant.until,
  );
  const [retirement, returnToUse] =
    retirementIndex < 0 ? [] : changes.slice(retirementIndex);
  if (retirement && !returnToUse?.value) return [{ ...occupant, until: null }];
  if (
    retirement?.from &&
    returnToUse &&
    retirement.from < (returnToUse.from ?? returnToUse.at.slice(0, 10))
  ) {
    const lastDay = addDays(retirement.from, -1);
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
