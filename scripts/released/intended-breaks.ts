/**
 * The changes that break an application of the last release on purpose. Each key is the bold title of the change's row
 * in the changelog, which has its upgrade step. Each value has the lines that the comparison of interfaces prints for
 * the change, and is empty if only behaviour has changed.
 */
export const INTENDED_BREAKS: Readonly<Record<string, readonly string[]>> = {
  "Pictures and videos lose all hidden data": [],
  "A compensated dead letter is replayed only with `force`": [],
  "An action that a handler or a transaction calls may not write": [],
  "`broker.call` in a handler or a job passes on `metaKeys`": [],
  "The library rejects more silent mistakes": ["peer amqplib: it was removed"],
  "Options without effect are gone": [
    "route POST /api/v1/auth/register: takes /body/application/json/password: it was removed",
    "route POST /api/v1/auth/confirm-email: takes /body/application/json/requireLogin: it was removed",
    "action iam.register: takes /password: it was removed",
    "action iam.confirmEmail: takes /requireLogin: it was removed",
    `type BackboneOptions: Type '"defaults"' is not assignable to type 'keyof BackboneOptions'.`,
    "route GET /api/v1/buildings/{id}/fee-corrections: takes /query askAllNotes: it was removed",
    "route POST /api/v1/buildings/{id}/fee-corrections: takes /body/application/json/askAllNotes: it was removed",
    "route POST /api/v1/invoices/{id}/receipts: takes /body/application/json/checkRecorded: it was removed",
    "route POST /api/v1/payer-accounts/{id}/receipts: takes /body/application/json/checkRecorded: it was removed",
    "route POST /api/v1/payer-accounts/{id}/repayments: takes /body/application/json/checkRecorded: it was removed",
    "action billing.listFeeCorrections: takes /askAllNotes: it was removed",
    "action billing.correctFees: takes /askAllNotes: it was removed",
    "action billing.createReceipt: takes /checkRecorded: it was removed",
    "action billing.createAccountReceipt: takes /checkRecorded: it was removed",
    "action billing.createRepayment: takes /checkRecorded: it was removed",
  ],
  "An import asks about a row that may be an erased stay or in another staircase": [
    "route POST /api/v1/buildings/{id}/import: takes /query answers",
    "route POST /api/v1/buildings/{id}/contacts: takes /query answers",
    "action residency.importHouse: takes /answers",
    "action residency.importContacts: takes /answers",
  ].map(
    (place) =>
      `${place}: pattern changed from "^([0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}:(sold|joint|bought|left)(,|$))+$" to "^([0-9a-f]{8}-(?:[0-9a-f]{4}-){3}[0-9a-f]{12}:(sold|joint|bought|left|new)(,|$))+$"`,
  ),
  "No danger or ticket ends unseen": [],
  "A session alone deletes no account, and makes no key or webhook": [],
  "Contradictory cancellation terms are rejected": [],
  "A bank entry that may be booked already waits": [],
  "A retired building rejects writes": ["error WORKPLACE_RETIRED: it was removed"],
};

/** Returns the lines of a comparison that belong to no intended break. */
export function omitIntendedBreaks(
  lines: readonly string[],
  intendedBreaks = INTENDED_BREAKS,
): string[] {
  const intendedLines = new Set(Object.values(intendedBreaks).flat());
  return lines.filter((line) => !intendedLines.has(line));
}
