import { conflict, errorsOf, tooLarge } from "../util/errors/errors.ts";

/**
 * The payload does not match the event's contract. This is a bug in the publisher, detected before anything is written.
 */
export const ContractViolatedError = errorsOf(500)(
  "CONTRACT_VIOLATED",
  (message: string) => message,
);
/** The payload exceeds the size limit of events. */
export const PayloadTooLargeError = tooLarge(
  "PAYLOAD_TOO_LARGE",
  (message: string) => message,
);
/** A service has tried to publish another service's event. */
export const NotOwnerError = errorsOf(500)(
  "NOT_EVENT_OWNER",
  (message: string) => message,
);
/** The row was published, is waiting, or was already discarded. */
export const OutboxRowStateError = conflict(
  "OUTBOX_ROW_STATE",
  (message: string) => message,
);
/** A function must run again, but its change of the call's input can't be taken back. Nothing was committed. */
export const InputChangedError = errorsOf(500)(
  "TRANSACTION_INPUT_CHANGED",
  (field: string) =>
    `A transaction must run again, but both its function and other code have changed ${field}; remedy: let the function change only its own variables.`,
);
