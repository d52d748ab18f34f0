/** The four status changes of a residency. */
import { implement } from "#shared/domain/implement";
import { endLater } from "../change-stay.ts";
import { leave, verify } from "../decide.ts";

export const verifyResidency = implement("residency.verifyResidency", (context) => {
  const { id, ...days } = context.params;
  return verify(context, id, days);
});
export const rejectResidency = implement("residency.rejectResidency", (context) =>
  leave(context, { ...context.params, to: "rejected" }),
);
export const revokeResidency = implement("residency.revokeResidency", (context) =>
  leave(context, { ...context.params, to: "revoked" }),
);
export const endResidency = implement("residency.endResidency", async (context) => {
  const { id, on } = context.params;
  return on === undefined
    ? leave(context, { id, to: "ended" })
    : endLater(context, id, on);
});
