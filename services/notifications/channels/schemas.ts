/** Lists the channels through which notifications are delivered. docs/contributors/recipes.md explains how to add one. */
import { typedKeys } from "#backbone/basics";

/**
 * Where each channel finds a user's address: in a field of the user's profile (`email`, `phone`), or in the push
 * subscriptions of the user's devices.
 */
const ADDRESS_SOURCES = {
  /** In-app notifications are shown in the portal, so they need no address. */
  in_app: null,
  email: "email",
  sms: "phone",
  push: "devices",
} as const;

/**
 * For each older version of the events `notification.sent` and `notification.failed`, the channels that its schema
 * allows. A new channel changes these schemas, so it needs a new event version.
 */
export const EARLIER_CHANNELS: readonly (readonly Channel[])[] = [
  ["in_app", "email"], // v1
];

export type Channel = keyof typeof ADDRESS_SOURCES;
/** Channels that send messages outside the app. */
export type ExternalChannel = Exclude<Channel, "in_app">;
/** The channels whose address is a field of the user's profile: e-mail and SMS. */
export type ProfileChannel = {
  [C in Channel]: (typeof ADDRESS_SOURCES)[C] extends null | "devices" ? never : C;
}[Channel];

export const CHANNELS = typedKeys(ADDRESS_SOURCES);
export const EXTERNAL_CHANNELS = CHANNELS.filter(
  (channel): channel is ExternalChannel => channel !== "in_app",
);
export const isProfileChannel = (channel: Channel): channel is ProfileChannel =>
  ADDRESS_SOURCES[channel] !== null && ADDRESS_SOURCES[channel] !== "devices";
export const PROFILE_CHANNELS = CHANNELS.filter(isProfileChannel);
export const getAddressField = (channel: ProfileChannel) => ADDRESS_SOURCES[channel];
