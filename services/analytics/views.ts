/** Converts documents to what operators see. */
import type { ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";

export type LoggedEvent = ResultOf<"analytics.showSaga">["items"][number];

/** Dates from another node arrive as strings. */
export const iso = (date: Date | string | null | undefined): string | null =>
  date ? new Date(date).toISOString() : null;

export const loggedEvent = ({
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
