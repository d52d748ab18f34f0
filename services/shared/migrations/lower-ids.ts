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
 * Merges two records that say whether a user holds the same role (`held`). One record is stored under an upper-case id,
 * and the other under the lower-case id. The user keeps the role if the lower-case record grants it. Otherwise they
 * hold it only if the upper-case record grants it and has the higher version.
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
