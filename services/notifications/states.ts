import { type StateOf, stateMachine } from "#shared/states";

/**
 * A notification for one person and channel. In-app notifications are sent immediately. `dropped`: no longer wanted or
 * needed when it was due. An operator can queue a failed one again.
 */
export const notificationStates = stateMachine(["queued", "sent"], {
  queued: ["sent", "failed", "dropped"],
  sent: [],
  failed: ["queued"],
  dropped: [],
});
export type NotificationStatus = StateOf<typeof notificationStates>;
