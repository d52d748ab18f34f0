import { at, conflict, invalid } from "#backbone/basics";

export const PeriodClosedError = conflict(
  "PERIOD_CLOSED",
  (until: string) => `The books are already closed until ${until}.`,
);
export const PeriodNotOverError = invalid(
  "PERIOD_NOT_OVER",
  (today: string) => `Only days that have ended can be closed: it is ${today} there.`,
  () => at("/until", "must be before today"),
);
export const PeriodUnbookedError = conflict(
  "PERIOD_UNBOOKED",
  "A bank statement with entries of this period is still being booked. Try again in a moment.",
);
