import { at, conflict, failure, invalid } from "#backbone/basics";

export const PushEndpointError = invalid(
  "PUSH_ENDPOINT_REFUSED",
  "This endpoint does not belong to a permitted push service.",
  at("/endpoint", "does not belong to a permitted push service"),
);
export const PushKeysError = invalid(
  "PUSH_KEYS_INVALID",
  "These keys do not belong to a push subscription.",
  (key: "p256dh" | "auth") => at(`/keys/${key}`, "is not a valid key"),
);
export const UnsubscribeTokenError = invalid(
  "UNSUBSCRIBE_TOKEN_INVALID",
  "This link is invalid. Change your notification preferences instead.",
  at("/token", "is invalid"),
);
export const AddressNotDeadError = conflict(
  "ADDRESS_NOT_DEAD",
  "No address of this channel is disabled.",
);

// The following errors say why a message was not sent. No action throws them to its caller. If a message fails
// permanently, the error's code is stored in the record of the failure.

/** The provider has rejected this message permanently, so it is not retried. */
export const RefusedError = failure("REFUSED");
/** The address does not exist, or its owner has opted out. */
export const AddressDeadError = failure("ADDRESS_DEAD");
/**
 * The recipient's profile is not stored yet, because the event `user.created` has not arrived. The message is retried.
 */
export const AddressUnknownError = failure("ADDRESS_UNKNOWN");
/**
 * The provider did not respond, or reported a problem that is not caused by this message. The error's message is
 * logged, so it must not contain the recipient's name or address.
 */
export const ChannelUnavailableError = failure("CHANNEL_AWAY");
/**
 * The mail server has received the whole e-mail but has not confirmed it, so the e-mail may or may not have been
 * delivered.
 */
export const UnconfirmedError = failure("UNCONFIRMED");

/** The provider's rate limit is exceeded, so all messages of the channel must wait for `retryAfterMs`. */
export class ThrottledError extends failure("THROTTLED") {
  readonly retryAfterMs: number;
  constructor(retryAfterMs: number) {
    super(`The provider asks to wait ${retryAfterMs} ms.`);
    this.retryAfterMs = retryAfterMs;
  }
}

/** The recipient is in their quiet hours, so the message must wait until these end. */
export class QuietHoursError extends failure("QUIET_HOURS") {
  readonly until: Date;
  constructor(until: Date) {
    super("The person's quiet hours have begun.");
    this.until = until;
  }
}
