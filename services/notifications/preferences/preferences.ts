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
  /** userId */
  _id: string;
  /** Only differences from the topic's defaults. */
  types: Partial<Record<OptionalTopic, Partial<ChannelChoice>>>;
  quietHours: QuietHours | null;
  /**
   * `HH:MM` in the person's time zone, when low-priority e-mails are sent together. null: they are sent individually.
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

/** Whether the person wants notifications of this topic on this channel. Critical ones can't be disabled. */
export function wants(
  preferences: PreferencesDoc | undefined,
  topic: Topic,
  channel: Channel,
): boolean {
  if (isCritical(topic)) return true;
  return preferences?.types[topic]?.[channel] ?? TOPICS[topic].defaults[channel];
}

/** All choices including the defaults. */
export const choicesOf = (preferences: PreferencesDoc | undefined) =>
  buildRecord(
    OPTIONAL_TOPICS,
    (topic): ChannelChoice => ({
      ...TOPICS[topic].defaults,
      ...preferences?.types[topic],
    }),
  );
