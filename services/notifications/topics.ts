/** Topics of notifications with their urgency and default channels. */
import { buildRecord, typedKeys } from "#backbone/basics";
import { CHANNELS, type Channel } from "./channels/schemas.ts";

export type ChannelChoice = Readonly<Record<Channel, boolean>>;

/** `critical`: ignores preferences and quiet hours. `low`: e-mails are collected in a digest. */
export type Urgency = "critical" | "normal" | "low";

export interface TopicDef {
  readonly urgency: Urgency;
  readonly defaults: ChannelChoice;
}

const told = (...channels: readonly Channel[]): ChannelChoice =>
  buildRecord(CHANNELS, (channel) => channels.includes(channel));

/** The topics of people's preferences. */
export const TOPICS = {
  /** Security: verification, passwords, invalid addresses. */
  account: { urgency: "critical", defaults: told("in_app", "email", "sms", "push") },
  emergencies: { urgency: "critical", defaults: told("in_app", "email", "sms", "push") },
  residency: { urgency: "normal", defaults: told("in_app", "email", "push") },
  tickets: { urgency: "normal", defaults: told("in_app", "email", "push") },
  marketplace: { urgency: "normal", defaults: told("in_app", "email", "push") },
  bookings: { urgency: "normal", defaults: told("in_app", "email", "push") },
  payments: { urgency: "normal", defaults: told("in_app", "email", "push") },
  announcements: { urgency: "normal", defaults: told("in_app", "email", "push") },
  messages: { urgency: "normal", defaults: told("in_app", "push") },
  mentions: { urgency: "normal", defaults: told("in_app", "email", "push") },
  comments: { urgency: "normal", defaults: told("in_app", "push") },
  moderation: { urgency: "normal", defaults: told("in_app", "email") },
  posts: { urgency: "low", defaults: told("in_app", "email") },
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
