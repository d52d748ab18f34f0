/** People's notification preferences. */
import { buildRecord } from "#backbone/basics";
import type { Channel } from "../channels/schemas.ts";
import {
  type ChannelChoice,
  isCritical,
  OPTIONAL_TOPICS,
  type OptionalTopic,
  TOPICS,
  type Topic,
} from "../topics.ts";
import type { QuietHours } from "./quiet-hours.ts";

export interface PreferencesDoc {
  /** The id of the user. */
  _id: string;
  /**
   * For each topic, the channels that the user has turned on or off. The topic's defaults apply to all other channels.
   */
  types: Partial<Record<OptionalTopic, Partial<ChannelChoice>>>;
  quietHours: QuietHours | null;
  /**
   * The time of the daily digest, which combines low-priority e-mails, as `HH:MM` in the person's time zone. If it is
   * null, these e-mails are sent individually.
   */
  digestAt: string | null;
  version: number;
  updatedAt: Date;
}

export const DEFAULT_DIGEST_AT = "18:00";

export const defaultPreferences = (userId: string, now: Date): PreferencesDoc => ({
  _id: userId,
  types: {},
  quietHours: null,
  digestAt: DEFAULT_DIGEST_AT,
  version: 0,
  updatedAt: now,
});

/** Returns true if the person wants notifications of this topic on this channel. Critical topics can't be disabled. */
export function isChannelEnabled(
  preferences: PreferencesDoc | undefined,
  topic: Topic,
  channel: Channel,
): boolean {
  if (isCritical(topic)) return true;
  return preferences?.types[topic]?.[channel] ?? TOPICS[topic].defaults[channel];
}

/** Returns the setting of every channel for every optional topic: the person's own choice, or else the default. */
export const resolveChoices = (preferences: PreferencesDoc | undefined) =>
  buildRecord(
    OPTIONAL_TOPICS,
    (topic): ChannelChoice => ({
      ...TOPICS[topic].defaults,
      ...preferences?.types[topic],
    }),
  );
