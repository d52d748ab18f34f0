import { stateMachine } from "#shared/states";

/** Claims with a code or a matching contact start as verified, or as upcoming until their first day. */
export const residencyStates = stateMachine(["pending", "upcoming", "verified"], {
  // Ended: the person has withdrawn the claim.
  pending: ["verified", "upcoming", "rejected", "ended"],
  upcoming: ["verified", "ended", "revoked"],
  verified: ["ended", "revoked"],
  rejected: [],
  ended: [],
  revoked: [],
});
