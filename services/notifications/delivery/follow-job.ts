/** The timer for the next look at a message that its provider has queued. Pure. */
import type { NewJob } from "#backbone";
import { later, MINUTE_MS } from "#backbone/basics";
import type { Receipt } from "../channels/channel.ts";

export const FOLLOW = "follow-delivery";
/** Its own lane, because a look must not use up the rate at which messages are sent. */
export const FOLLOW_LANE = "follow";

export interface FollowData {
  notificationId: string;
  receipt: Receipt;
  /** When the provider took it. */
  takenAt: Date;
  /** As in the job that sent it. */
  since: Date;
  resent: number;
}

/** As long as the message has been under way, from a second to five minutes. */
export const pauseMs = ({ takenAt }: FollowData, now: Date): number =>
  Math.min(5 * MINUTE_MS, Math.max(1_000, now.getTime() - takenAt.getTime()));

export const followJob = (data: FollowData, now: Date): NewJob<FollowData> => ({
  kind: FOLLOW,
  key: data.notificationId,
  data,
  lane: FOLLOW_LANE,
  dueAt: later(now, pauseMs(data, now)),
});
