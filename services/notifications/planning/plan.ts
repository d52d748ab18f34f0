/** Decides on which channels and when people are notified. */
import { typedKeys } from "#backbone/basics";
import {
  type Channel,
  type ExternalChannel,
  isProfileChannel,
} from "../channels/schemas.ts";
import { getUsableAddress, type PersonDoc } from "../directory/people.ts";
import {
  DEFAULT_DIGEST_AT,
  isChannelEnabled,
  type PreferencesDoc,
} from "../preferences/preferences.ts";
import { afterQuietHours, nextLocalTime } from "../preferences/quiet-hours.ts";
import { TEMPLATES, type Template } from "../templates/templates.ts";
import { isCritical, TOPICS } from "../topics.ts";

export interface Recipient {
  userId: string;
  /** The user's profile, or undefined if no event about it (such as `user.created`) has arrived yet. */
  person: PersonDoc | undefined;
  preferences: PreferencesDoc | undefined;
  /** True if the person has registered a device for push messages. */
  hasPushDevice: boolean;
}

export interface ChannelPlan {
  channel: Channel;
  /** The earliest time at which an e-mail, SMS or push message may be sent. */
  dueAt: Date;
  /** True if the e-mail is sent as part of a digest, which combines several e-mails into one. */
  digest: boolean;
}

export function planChannels(
  recipient: Recipient,
  template: Template,
  now: Date,
): ChannelPlan[] {
  if (recipient.person?.deleted) return [];
  const { topic, channels } = TEMPLATES[template];
  return channels
    .filter(
      (channel) =>
        isChannelEnabled(recipient.preferences, topic, channel) &&
        isReachable(recipient, channel),
    )
    .map((channel) =>
      channel === "in_app"
        ? { channel, dueAt: now, digest: false }
        : planExternalChannel(recipient, template, channel, now),
    );
}

function isReachable({ person, hasPushDevice }: Recipient, channel: Channel): boolean {
  if (channel === "in_app") return true;
  if (!isProfileChannel(channel)) return hasPushDevice;
  // The profile of a new user may not have arrived yet. It will contain an e-mail address, so e-mail counts as
  // reachable. SMS does not, because users add a phone number only later.
  if (!person || person.email === "") return channel === "email";
  return getUsableAddress(person, channel) !== undefined;
}

function planExternalChannel(
  { person, preferences }: Recipient,
  template: Template,
  channel: ExternalChannel,
  now: Date,
): ChannelPlan {
  const { topic } = TEMPLATES[template];
  if (isCritical(topic)) return { channel, dueAt: now, digest: false };
  const zone = person?.timeZone ?? "UTC";
  const digestAt = preferences ? preferences.digestAt : DEFAULT_DIGEST_AT;
  const digest =
    channel === "email" && TOPICS[topic].urgency === "low" && digestAt !== null;
  const preferredTime = digest ? nextLocalTime(now, digestAt, zone) : now;
  return {
    channel,
    dueAt: afterQuietHours(preferredTime, preferences?.quietHours ?? null, zone),
    digest,
  };
}

/**
 * The job queues ("lanes") of each external channel, with their weights. A queue's weight sets its share of the
 * provider's rate limit.
 */
export const LANE_WEIGHTS = { urgent: 8, emergency: 4, normal: 4, bulk: 1 } as const;
export type Lane = keyof typeof LANE_WEIGHTS;
export const LANES = typedKeys(LANE_WEIGHTS);

/**
 * Returns the job queue ("lane") for a message, which sets its priority. Messages about the user's account have the
 * highest priority, and broadcasts other than emergencies have the lowest.
 */
export function chooseLane(template: Template, isBroadcast: boolean): Lane {
  const { topic } = TEMPLATES[template];
  if (topic === "account") return "urgent";
  if (topic === "emergencies") return "emergency";
  return isBroadcast ? "bulk" : "normal";
}

export const laneName = (channel: ExternalChannel, lane: Lane): string =>
  `${channel}:${lane}`;
