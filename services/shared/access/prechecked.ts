/**
 * Maps a parameters object that the gateway has already checked to the name of its action. The gateway checks
 * permission and parameters before it reads an upload, so an action in the same process can skip both checks. A call
 * from another node arrives as a new object, so it is always checked.
 */
const precheckedActions = new WeakMap<object, string>();

/** Records that the caller's permission and these parameters have been checked for this action. */
export const markPrechecked = (params: object, action: string): void =>
  void precheckedActions.set(params, action);

export const isPrechecked = (params: unknown, action: string | undefined): boolean =>
  typeof params === "object" &&
  params !== null &&
  action !== undefined &&
  precheckedActions.get(params) === action;
