/** The notification channels. docs/contributors/recipes.md has the recipe for a new one. */
import { typedKeys } from "#backbone/basics";

/** Where each channel's addresses are stored: in a field of the person, or with the subscribed devices. */
const ADDRESSES = {
  /** Shown in the app itself, so it needs no address. */
  in_app: null,
  email: "email",
  sms: "phone",
  push: "devices",
} as const;

/** The channels in each earlier version of `notification.sent` and `notification.failed`. */
export const EARLIER_CHANNELS: readonly (readonly Channel[])[] = [
  ["in_app", "email"], // v1
];

export type Channel = keyof typeof ADDRESSES;
/** Channels that send messages outside the app. */
export type OutsideChannel = Exclude<Channel, "in_app">;
/** Channels whose address is a field of the person. */
export type PersonalChannel = {
  [C in Channel]: (typeof ADDRESSES)[C] extends null | "devices" ? never : C;
}[Channel];

export const CHANNELS = typedKeys(ADDRESSES);
export const OUTSIDE = CHANNELS.filter(
  (channel): channel is OutsideChannel => channel !== "in_app",
);
export const isPersonal = (channel: Channel): channel is PersonalChannel =>
  ADDRESSES[channel] !== null && ADDRESSES[channel] !== "devices";
export const PERSONAL = CHANNELS.filter(isPersonal);
export const fieldOf = (channel: PersonalChannel) => ADDRESSES[channel];
