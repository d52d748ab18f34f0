/**
 * Tracks whether a contact's first day was entered for its present person. A resident reads what was posted to the unit
 * since that day, so a day that is left over from the previous person must not count.
 */
import { nameKey } from "#shared/text/name-key";
import type { ContactDoc } from "./contacts.ts";

export const hasOwnFirstDay = (contact: ContactDoc): boolean =>
  contact.isFirstDayOwn ?? (!contact.formerNames?.length && !contact.listedAt);

/**
 * Returns the edited contact with `isFirstDayOwn` set. For example, Tom's first day stays Tom's if "Nina" is typed over
 * his name. A contact without a name is known by its e-mail address.
 * @param isSamePerson true if a manager has said that a new name is only a correction
 */
export function trackFirstDay(
  before: ContactDoc,
  after: ContactDoc,
  isSamePerson = false,
): ContactDoc {
  if (!after.from) return after;
  const keepsPerson = before.name
    ? nameKey(before.name) === nameKey(after.name ?? "")
    : before.email === after.email;
  const isFirstDayOwn =
    after.from !== before.from ||
    ((isSamePerson || keepsPerson) && hasOwnFirstDay(before));
  return { ...after, isFirstDayOwn };
}
