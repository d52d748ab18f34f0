import { implement } from "#shared/domain/implement";
import { updateStay } from "../change-stay.ts";

export const updateResidency = implement("residency.updateResidency", (context) => {
  const { id, ...changes } = context.params;
  return updateStay(context, id, changes);
});
