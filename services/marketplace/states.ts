import { stateMachine } from "#shared/states";

/** A firm's own tradesperson begins as `verified`. `closed`: the provider has deleted their account. */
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
 * An accepted quote returns to `offered` if its job does not come about. `closed`: a competing quote was accepted; if
 * that job does not come about, the quote opens again.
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

/** A completed job can be disputed until the provider is paid. */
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
