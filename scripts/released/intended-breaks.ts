/**
 * The changes that break an application of the last release on purpose. Each key is the bold title of the change's row
 * in the changelog, which has its upgrade step. Each value has the lines that the comparison of interfaces prints for
 * the change, and is empty if only behaviour has changed.
 */
export const INTENDED_BREAKS: Readonly<Record<string, readonly string[]>> = {
  "The library has one behaviour": [
    `type BackboneOptions: Type '"1.7"' is not assignable to type '"1.8"'.`,
  ],
  "Node.js 26 is required": ["peer node: >=20.19 is no longer among its versions"],
  "Leftovers are gone": [
    "route POST /api/v1/ops/pauses: gives /200/application/json/unableNodes: it was removed",
    "action ops.pause: gives /unableNodes: it was removed",
    "route POST /api/v1/ai/questions: gives /200/application/json/suggestion: it was removed",
    "action ai.ask: gives /suggestion: it was removed",
  ],
  "Late and excess writes are rejected": [],
  "Only a mail's reader sets a password": ["error EMAIL_NOT_VERIFIED: it was removed"],
  "A unit's code only makes a claim": [],
  "A possible sale is a question": [
    "route PATCH /api/v1/contacts/{id}: gives /200/application/json/warnings: it was removed",
    "action residency.updateContact: gives /warnings: it was removed",
  ],
  "Access ends with its reason": [],
  "Only staff take a danger off the desk": [],
  "A dispute is decided once": [],
  "Billing asks instead of guessing": [
    "route GET /api/v1/buildings/{id}/fee-corrections: takes /query usedNoteIds: it was removed",
    "route GET /api/v1/buildings/{id}/fee-corrections: takes /query keptNoteIds: it was removed",
    "route GET /api/v1/buildings/{id}/fee-corrections: gives /200/application/json/corrections/*/setOff: it was removed",
    "route GET /api/v1/buildings/{id}/fee-corrections: gives /200/application/json/corrections/*/creditNotes: it was removed",
    "route POST /api/v1/buildings/{id}/fee-corrections: takes /body/application/json/usedNoteIds: it was removed",
    "route POST /api/v1/buildings/{id}/fee-corrections: takes /body/application/json/keptNoteIds: it was removed",
    "route POST /api/v1/buildings/{id}/fee-corrections: gives /200/application/json/corrections/*/setOff: it was removed",
    "route POST /api/v1/buildings/{id}/fee-corrections: gives /200/application/json/corrections/*/creditNotes: it was removed",
    "action billing.listFeeCorrections: takes /usedNoteIds: it was removed",
    "action billing.listFeeCorrections: takes /keptNoteIds: it was removed",
    "action billing.listFeeCorrections: gives /corrections/*/setOff: it was removed",
    "action billing.listFeeCorrections: gives /corrections/*/creditNotes: it was removed",
    "action billing.correctFees: takes /usedNoteIds: it was removed",
    "action billing.correctFees: takes /keptNoteIds: it was removed",
    "action billing.correctFees: gives /corrections/*/setOff: it was removed",
    "action billing.correctFees: gives /corrections/*/creditNotes: it was removed",
  ],
  "A doubtful refund gets 409": [],
  "Imports ask instead of guessing": [],
  "Three wrong times are rejected": [],
  "A post to units also reaches its `roles`": [],
};

/** Returns the lines of a comparison that belong to no intended break. */
export function omitIntendedBreaks(
  lines: readonly string[],
  intendedBreaks = INTENDED_BREAKS,
): string[] {
  const intendedLines = new Set(Object.values(intendedBreaks).flat());
  return lines.filter((line) => !intendedLines.has(line));
}
