import Type, { type TProperties } from "typebox";
import { olderVersion, versionedEvent } from "#shared/contract";
import { Id, oneOfThese } from "#shared/fields";
import { EARLIER_CHANNELS } from "./channels/schemas.ts";
import { ChannelSchema } from "./schemas.ts";

const told = {
  notificationId: Id,
  userId: Id,
  channel: ChannelSchema,
  template: Type.String(),
  causeEventId: Id,
};
const failed = {
  ...told,
  reason: Type.String({ description: "Error code; see docs/developers/errors.md." }),
};
/** The versions differ only in the channels that they permit. */
const channelEvent = <P extends TProperties>(fields: P) =>
  versionedEvent(
    EARLIER_CHANNELS.map((channels) =>
      olderVersion({ ...fields, channel: oneOfThese(channels) }, (payload) => payload),
    ),
    fields,
  );

export const events = {
  "notification.sent": channelEvent(told),
  "notification.failed": channelEvent(failed),
};
