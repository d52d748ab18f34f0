/** Decides on which channels and when people are notified. */
import { typedKeys } from "#backbone/basics";
import { type Channel, isPersonal, type OutsideChannel } from "../channels/schemas.ts";
import { addressOf, type PersonDoc } from "../directory/people.ts";
import {
  DEFAULT_DIGEST_AT,
  type PreferencesDoc,
  wants,
} from "../preferences/preferences.ts";
import { afterQuietHours, nextLocalTime } from "../preferences/quiet-hours.ts";
import { TEMPLATES, type Template } from "../templates/templates.ts";
import { isCritical, TOPICS } from "../topics.ts";

export interface Recipient {
  userId: string;
  /** undefined: user.created has not arrived yet. */
  person: PersonDoc | undefined;
  preferences: PreferencesDoc | undefined;
  /** The person has a device for push messages. */
  push: boolean;
}

export interface Planned {
  channel: Channel;
  /** Earliest time for external channels. */
  dueAt: Date;
  /** It waits for the next digest. */
  digest: boolean;
}

export function planFor(recipient: Recipient, template: Template, now: Date): Planned[] {
  if (recipient.person?.deleted) return [];
  const { topic, channels } = TEMPLATES[template];
  return channels
    .filter(
      (channel) =>
        wants(recipient.preferences, topic, channel) && isReachable(recipient, channel),
    )
    .map((channel) =>
      channel === "in_app"
        ? { channel, dueAt: now, digest: false }
        : outside(recipient, template, channel, now),
    );
}

function isReachable({ person, push }: Recipient, channel: Channel): boolean {
  if (channel === "in_app") return true;
  if (!isPersonal(channel)) return push;
  // For new people, the e-mail address will arrive shortly; a phone number would come later.
  if (!person || person.email === "") return channel === "email";
  return addressOf(person, channel) !== undefined;
}

function outside(
  { person, preferences }: Recipient,
  template: Template,
  channel: OutsideChannel,
  now: Date,
): Planned {
  const { topic } = TEMPLATES[template];
  if (isCritical(topic)) return { channel, dueAt: now, digest: false };
  const zone = person?.timeZone ?? "UTC";
  const digestAt = preferences ? preferences.digestAt : DEFAULT_DIGEST_AT;
  const digest =
    channel === "email" && TOPICS[topic].urgency === "low" && digestAt !== null;
  const wanted = digest ? nextLocalTime(now, digestAt, zone) : now;
  return {
    channel,
    dueAt: afterQuietHours(wanted, preferences?.quietHours ?? null, zone),
    digest,
  };
}

/** Lanes of each external channel. The weight is the share of the provider's rate. */
export const LANE_WEIGHTS = { urgent: 8, emergency: 4, normal: 4, bulk: 1 } as const;
export type Lane = keyof typeof LANE_WEIGHTS;
export const LANES = typedKeys(LANE_WEIGHTS);

/** Individual notifications have priority over those for everybody. */
export function laneOf(template: Template, toMany: boolean): Lane {
  const { topic } = TEMPLATES[template];
  if (topic === "account") return "urgent";
  if (topic === "emergencies") return "emergency";
  return toMany ? "bulk" : "normal";
}

export const laneName = (channel: OutsideChannel, lane: Lane): string =>
  `${channel}:${lane}`;
