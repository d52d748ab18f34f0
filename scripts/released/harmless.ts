/**
 * The changes that the compatibility test reports although they can't break an application, such as a pattern that
 * accepts more. Each key is a line that the test prints, and its value says why the change is harmless.
 */
export const HARMLESS: Readonly<Record<string, string>> = {
  'setting PUSH_HOSTS: default changed from ["fcm.googleapis.com","*.push.services.mozilla.com","*.push.apple.com","*.notify.windows.com"] to ["fcm.googleapis.com","jmt17.google.com","*.push.services.mozilla.com","*.push.apple.com","*.notify.windows.com"]':
    "It accepts one more host, which Chromium uses for the same push service.",
  'type Problem: Type \'"jobs_failing"\' is not assignable to type \'"check_failed" | "consumer_stalled" | "events_postponed" | "events_refused" | "events_unroutable" | "jobs_unclaimed" | "letters_parked" | "mongodb_unavailable" | "no_consumer" | ... 9 more ... | "writes_unconfirmed"\'.':
    "The type has always said that later releases may add codes.",
  'type Problem: Type \'"jobs_stalled"\' is not assignable to type \'"check_failed" | "consumer_stalled" | "events_postponed" | "events_refused" | "events_unroutable" | "jobs_failing" | "jobs_growing" | "jobs_unclaimed" | "letters_parked" | ... 12 more ... | "writes_unconfirmed"\'.':
    "The type has always said that later releases may add codes.",
  'type Problem: Type \'"schedule_overdue"\' is not assignable to type \'"check_failed" | "consumer_stalled" | "events_postponed" | "events_refused" | "events_unroutable" | "jobs_failing" | "jobs_growing" | "jobs_stalled" | "jobs_unclaimed" | ... 15 more ... | "writes_unconfirmed"\'.':
    "The type has always said that later releases may add codes.",
  ...Object.fromEntries(
    [15, 16].map((hiddenCount) => [
      `type Problem: Type '"mongodb_member_down"' is not assignable to type '"check_failed" | "consumer_stalled" | "events_postponed" | "events_refused" | "events_unroutable" | "jobs_failing" | "jobs_growing" | "jobs_stalled" | "jobs_unclaimed" | ... ${hiddenCount} more ... | "writes_unconfirmed"'.`,
      "The type has always said that later releases may add codes.",
    ]),
  ),
  ...Object.fromEntries(
    [
      ...["DeadLetterOperations", "Detail", "questions"].map(
        (name) =>
          `type ${name}: Type '"dropped"' is not assignable to type '"archived" | "discarded" | "edited" | "replayed" | "resolved" | "restored"'.`,
      ),
      `type EventTrace: Type '"dropped"' is not assignable to type 'DeadLetterStep'.`,
    ].map((line) => [
      line,
      "The audit has one more step, and any answer may get new choices.",
    ]),
  ),
  ...Object.fromEntries(
    [
      "route PUT /api/v1/buildings/{id}/fee-units: takes /body/application/json/units/*/holders/*/address",
      "route POST /api/v1/invoices: takes /body/application/json/buyer/address",
      "route POST /api/v1/buildings/{id}/payer-accounts: takes /body/application/json/address",
      "route PATCH /api/v1/payer-accounts/{id}: takes /body/application/json/address",
      "action billing.putFeeUnits: takes /units/*/holders/*/address",
      "action billing.createInvoice: takes /buyer/address",
      "action billing.createPayerAccount: takes /address",
      "action billing.updatePayerAccount: takes /address",
    ].map((field) => [
      `${field}: format changed from "line" to "postal-address"`,
      "It accepts every line and stores it as before, and accepts several lines too.",
    ]),
  ),
};
