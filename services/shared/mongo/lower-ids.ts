/** Helps migrations that convert ids which were stored as a client had spelt them, in upper case. */

/** Matches an id that is not in canonical form. */
export const UPPER_CASE = /[A-F]/;

interface Held {
  held: boolean;
  version: number;
}

/**
 * Merges a copy of a role under an upper-case id with the copy under the canonical id. A role that is held under the
 * canonical id stays, even if the other spelling was revoked later; otherwise the later change decides.
 */
export const mergeHeld = (upper: Held, canonical: Held | null | undefined): Held => ({
  held: canonical?.held || (upper.held && upper.version > (canonical?.version ?? 0)),
  version: Math.max(upper.version, canonical?.version ?? 0),
});
