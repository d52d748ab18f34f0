/**
 * Helpers for the migrations that convert stored ids to lower case. Earlier releases stored an id in upper case if the
 * client had sent it that way.
 */

/** Matches an id that contains upper-case hexadecimal digits, and therefore needs to be converted. */
export const UPPER_CASE = /[A-F]/;

interface RoleState {
  held: boolean;
  version: number;
}

/**
 * Merges two records of the same role, of which one is stored under an upper-case id and one under the lower-case id.
 * If the lower-case record says that the user holds the role, the role stays, even if the upper-case record was revoked
 * later. Otherwise the record with the higher version decides.
 */
export const mergeRoleStates = (
  upperCaseCopy: RoleState,
  lowerCaseCopy: RoleState | null | undefined,
): RoleState => ({
  held:
    lowerCaseCopy?.held ||
    (upperCaseCopy.held && upperCaseCopy.version > (lowerCaseCopy?.version ?? 0)),
  version: Math.max(upperCaseCopy.version, lowerCaseCopy?.version ?? 0),
});
