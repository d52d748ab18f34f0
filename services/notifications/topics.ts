/** Topics of notifications with their urgency and default channels. */
import { buildRecord, typedKeys } from "#backbone/basics";
import { CHANNELS, type Channel } from "./channels/schemas.ts";

export type ChannelChoice = Readonly<Record<Channel, boolean>>;

/**
 * `critical` notifications ignore preferences and quiet hours. E-mails of `low` urgency are collected in a daily
 * digest.
 */
export type Urgency = "critical" | "normal" | "low";

export interface TopicDef {
  readonly urgency: Urgency;
  readonly defaults: ChannelChoice;
}

const enableChannels = (...channels: readonly Channel[]): ChannelChoice =>
  buildRecord(CHANNELS, (channel) => channels.includes(channel));

/** The topics by which notifications are grouped. People choose their channels per topic, except for critical topics. */
export const TOPICS = {
  /**
   * Messages about the account, such as invitations, address verification, password resets, and disabled addresses or
   * webhooks.
   */
  account: {
    urgency: "critical",
    defaults: enableChannels("in_app", "email", "sms", "push"),
  },
  emergencies: {
    urgency: "critical",
    defaults: enableChannels("in_app", "email", "sms", "push"),
  },
  residency: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  tickets: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  marketplace: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  bookings: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  payments: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  announcements: {
    urgency: "normal",
    defaults: enableChannels("in_app", "email", "push"),
  },
  messages: { urgency: "normal", defaults: enableChannels("in_app", "push") },
  mentions: { urgency: "normal", defaults: enableChannels("in_app", "email", "push") },
  comments: { urgency: "normal", defaults: enableChannels("in_app", "push") },
  moderation: { urgency: "normal", defaults: enableChannels("in_app", "email") },
  posts: { urgency: "low", defaults: enableChannels("in_app", "email") },
} as const satisfies Record<string, TopicDef>;

export type Topic = keyof typeof TOPICS;
export const TOPIC_NAMES = typedKeys(TOPICS);
/** Topics that can be disabled. */
export type OptionalTopic = {
  [T in Topic]: (typeof TOPICS)[T]["urgency"] extends "critical" ? never : T;
}[Topic];
const isOptional = (topic: Topic): topic is OptionalTopic =>
  TOPICS[topic].urgency !== "critical";
export const OPTIONAL_TOPICS = TOPIC_NAMES.filter(isOptional);

export const isCritical = (topic: Topic): topic is Exclude<Topic, OptionalTopic> =>
  !isOptional(topic);
