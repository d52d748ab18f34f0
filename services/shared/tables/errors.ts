import { errorsOf } from "#backbone/basics";

/** The body is incomplete, or neither JSON nor a table that can be opened. */
export const MalformedBodyError = errorsOf(400)(
  "MALFORMED_BODY",
  (message: string) => message,
);
