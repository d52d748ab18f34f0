import Type, { type TProperties } from "typebox";
import { olderVersion, versionedEvent } from "#shared/contract";
import { Id, oneOfThese } from "#shared/fields";
import { EARLIER_CHANNELS } from "./channels/schemas.ts";
import { ChannelSchema } from "./schemas.ts";

const sentFields = {
  notificationId: Id,
  userId: Id,
  channel: ChannelSchema,
  template: Type.String(),
  causeEventId: Id,
};
const failedFields = {
  ...sentFields,
  reason: Type.String({
    description:
      "The error code that says why the notification failed. The codes are listed in docs/developers/errors.md.",
  }),
};
/** Defines an event together with its older versions, which differ only in the channels that they permit. */
const defineChannelEvent = <P extends TProperties>(fields: P) =>
  versionedEvent(
    EARLIER_CHANNELS.map((channels) =>
      olderVersion({ ...fields, channel: oneOfThese(channels) }, (payload) => payload),
    ),
    fields,
  );

export const events = {
  "notification.sent": defineChannelEvent(sentFields),
  "notification.failed": defineChannelEvent(failedFields),
};
