import { conflict } from "#backbone/basics";

export const ContestedError = conflict(
  "MARKET_CONTESTED",
  "Somebody else was changing the same at this moment. Read it again, and repeat the request if necessary.",
  { retryAfter: 1 },
);
