/** The actions that change a residency's status: verify, reject, revoke and end. */
import { implement } from "#shared/domain/implement";
import { setLastDay } from "../change-stay.ts";
import { approveResidency, closeResidency } from "../decide.ts";

export const verifyResidency = implement("residency.verifyResidency", (context) => {
  const { id, ...days } = context.params;
  return approveResidency(context, id, days);
});
export const rejectResidency = implement("residency.rejectResidency", (context) =>
  closeResidency(context, { ...context.params, to: "rejected" }),
);
export const revokeResidency = implement("residency.revokeResidency", (context) =>
  closeResidency(context, { ...context.params, to: "revoked" }),
);
export const endResidency = implement("residency.endResidency", async (context) => {
  const { on: lastDay, ...request } = context.params;
  return lastDay === undefined
    ? closeResidency(context, { ...request, to: "ended" })
    : setLastDay(context, request.id, lastDay, request.answeredFor);
});
