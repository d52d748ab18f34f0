/** Converts the event log's documents into the form in which the API shows them to operators. */
import type { ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";

export type LoggedEvent = ResultOf<"analytics.showSaga">["items"][number];

/**
 * Formats a date as an ISO string, or returns null if there is none. It also accepts a string, because a date in
 * another node's response arrives as a string.
 */
export const toIso = (date: Date | string | null | undefined): string | null =>
  date ? new Date(date).toISOString() : null;

export const viewLoggedEvent = ({
  _id,
  payload: _payload,
  sagaId: _sagaId,
  personId: _personId,
  payloadVersion: _payloadVersion,
  timestamp,
  receivedAt,
  ...rest
}: EventDoc): LoggedEvent => ({
  ...rest,
  eventId: _id,
  timestamp: timestamp.toISOString(),
  receivedAt: receivedAt.toISOString(),
});
