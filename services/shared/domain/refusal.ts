/** Commands for several things at once: what can't be done is reported, and the rest is still done. */
import Type, { type Static } from "typebox";
import { Id } from "#shared/fields";
import { isAppError } from "./app-error-regenerator.ts";

export const RefusalSchema = Type.Object({
  id: Id,
  code: Type.String(),
  message: Type.String(),
});
export type Refusal = Static<typeof RefusalSchema>;

/** The error that a request for this thing alone would get. @throws the error, if the request should be repeated */
export function refusalOf(id: string, error: unknown): Refusal {
  if (!isAppError(error) || error.status >= 500) throw error;
  return { id, code: error.code, message: error.message };
}
