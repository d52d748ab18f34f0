import { stateMachine } from "#shared/states";

/**
 * The statuses of a residency. It starts as `pending` if a manager must approve it. With a code or a matching contact
 * it starts as `verified`, or as `upcoming` if its first day is in the future.
 */
export const residencyStates = stateMachine(["pending", "upcoming", "verified"], {
  // A pending residency becomes `ended` when the user withdraws the request.
  pending: ["verified", "upcoming", "rejected", "ended"],
  upcoming: ["verified", "ended", "revoked"],
  verified: ["ended", "revoked"],
  rejected: [],
  ended: [],
  revoked: [],
});
