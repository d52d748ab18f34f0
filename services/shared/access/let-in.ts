/**
 * The gateway checks access and parameters before it reads an upload, and actions in the same process skip these
 * checks. Calls through the transporter arrive as new objects and are always checked.
 */
const letIn = new WeakMap<object, string>();

/** Records that parameters and permission for this action were checked. */
export const markLetIn = (params: object, action: string): void =>
  void letIn.set(params, action);

export const isLetIn = (params: unknown, action: string | undefined): boolean =>
  typeof params === "object" &&
  params !== null &&
  action !== undefined &&
  letIn.get(params) === action;
