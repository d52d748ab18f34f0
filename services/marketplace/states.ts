import { stateMachine } from "#shared/states";

/**
 * The statuses of a provider. An applicant starts as `draft`, and a tradesperson whom the managers have invited starts
 * as `verified`. `closed` means that the provider has deleted their account.
 */
export const providerStates = stateMachine(["draft", "verified"], {
  draft: ["pending_review", "closed"],
  pending_review: ["verified", "rejected", "closed"],
  rejected: ["pending_review", "closed"],
  verified: ["suspended", "closed"],
  suspended: ["verified", "closed"],
  closed: [],
});

export const listingStates = stateMachine(["draft", "published"], {
  draft: ["published", "closed"],
  published: ["paused", "closed"],
  paused: ["published", "closed"],
  closed: [],
});

/**
 * The statuses of a quote. `closed` means that the customer has accepted another quote for the same request. If the job
 * of an accepted quote is cancelled unpaid, that quote returns to `offered`, and the closed quotes are reopened. Any of
 * them whose time has run out expires instead.
 */
export const quoteStates = stateMachine(["requested"], {
  requested: ["offered", "declined", "withdrawn", "expired", "closed"],
  offered: [
    "offered",
    "countered",
    "accepted",
    "declined",
    "withdrawn",
    "expired",
    "closed",
  ],
  countered: [
    "countered",
    "offered",
    "accepted",
    "declined",
    "withdrawn",
    "expired",
    "closed",
  ],
  accepted: ["offered", "withdrawn", "expired"],
  closed: ["requested", "offered", "countered", "withdrawn", "expired"],
  declined: [],
  withdrawn: [],
  expired: [],
});

/**
 * The statuses of a marketplace job. `completed` is not final, because the customer can still dispute the job for two
 * days, before the provider is paid. A job can be disputed only once.
 */
export const jobStates = stateMachine(["payment_pending"], {
  payment_pending: ["booked", "cancelled"],
  booked: ["in_progress", "delivered", "cancelled", "disputed"],
  in_progress: ["delivered", "cancelled", "disputed"],
  delivered: ["completed", "changes_requested", "disputed"],
  changes_requested: ["delivered", "disputed"],
  disputed: ["completed", "cancelled"],
  completed: ["disputed"],
  cancelled: [],
});
