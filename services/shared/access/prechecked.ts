/**
 * Records the `params` objects that the gateway has already checked, each with its action's name. The gateway checks
 * the caller's permission and validates the parameters, so an action in the same process can skip both checks. A call
 * from another node arrives with a new `params` object, so it is always checked.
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
