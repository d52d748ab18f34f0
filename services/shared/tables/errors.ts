import { errorsOf } from "#backbone/basics";

/** The error for a request body that is incomplete, or that is neither valid JSON nor a table that can be opened. */
export const MalformedBodyError = errorsOf(400)(
  "MALFORMED_BODY",
  (message: string) => message,
);
