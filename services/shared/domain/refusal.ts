/**
 * Supports bulk commands, which act on several items at once. An item that is rejected is reported in the response as a
 * refusal, and the other items are still processed.
 */
import Type, { type Static } from "typebox";
import { Id } from "#shared/fields";
import { isAppError } from "./app-error-regenerator.ts";

export const RefusalSchema = Type.Object({
  id: Id,
  code: Type.String(),
  message: Type.String(),
});
export type Refusal = Static<typeof RefusalSchema>;

/**
 * Converts the error of one item to its entry in the response. The entry has the code and message that a request for
 * this item alone would get.
 * @throws the error itself if it is not a client error (4xx), because the whole request should then be retried
 */
export function toRefusal(id: string, error: unknown): Refusal {
  if (!isAppError(error) || error.status >= 500) throw error;
  return { id, code: error.code, message: error.message };
}
