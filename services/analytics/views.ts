/** Converts the event log's documents into the form in which the API shows them to operators. */
import type { ResultOf } from "#shared/contract";
import type { EventDoc } from "./event-doc.ts";

export type LoggedEvent = ResultOf<"analytics.showSaga">["items"][number];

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
