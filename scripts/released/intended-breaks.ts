/**
 * The changes that break an application of the last release on purpose. Each key is the bold title of the change's row
 * in the changelog, which has its upgrade step. Each value has the lines that the comparison of interfaces prints for
 * the change, and is empty if only behaviour has changed.
 */
export const INTENDED_BREAKS: Readonly<Record<string, readonly string[]>> = {
  // The library
  // Accounts
  "Only the mail's reader sets a password or confirms an address": [
    "error EMAIL_NOT_VERIFIED: it was removed",
  ],
  // Tickets
  "Only staff take a danger off the desk": [],
  "Access to a ticket ends with its reason": [],
  // Residents and codes
  "A unit's code only makes a claim after a move-out or a sale": [],
  // Sales and imports of people
  // Jobs
  "A dispute is decided once, and holds back its bill": [],
  "Marking a bill as paid names its payment": [],
  // Invoices and refunds
  "A refund asks before it does something unexpected": [],
  // Rooms and posts
  "Only staff move a paid booking after its refund deadline": [],
  // Files and commands
};

/** Returns the lines of a comparison that belong to no intended break. */
export function omitIntendedBreaks(
  lines: readonly string[],
  intendedBreaks = INTENDED_BREAKS,
): string[] {
  const intendedLines = new Set(Object.values(intendedBreaks).flat());
  return lines.filter((line) => !intendedLines.has(line));
}
