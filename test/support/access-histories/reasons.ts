/** The model of access histories. A person has a reason for access while they have a `flat`, a `role` or a `term`. */

export const hasReason = (who): boolean => Boolean(who.flat || who.role || who.term);

export function endReasons(who, ...reasons: ("flat" | "role" | "term")[]): void {
  for (const reason of reasons) who[reason] = undefined;
  if (!who.flat) Object.assign(who, { isIn: false, hasAsked: false });
  if (!who.isIn && !who.role) who.bookingId = undefined;
  who.hasLeft = !hasReason(who);
}

export function giveFlat(who, flat: string, isIn = false): void {
  Object.assign(who, { flat, isIn, hasLeft: false, secrets: [], formerEntry: undefined });
}
