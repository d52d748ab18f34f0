import { type StateOf, stateMachine } from "#shared/states";

/**
 * The statuses of a notification, which is for one person and one channel. In-app notifications start as `sent`.
 * `dropped` means that the notification was not wanted or needed any more when it was due. An operator can queue a
 * failed notification again.
 */
export const notificationStates = stateMachine(["queued", "sent"], {
  queued: ["sent", "failed", "dropped"],
  sent: [],
  failed: ["queued"],
  dropped: [],
});
export type NotificationStatus = StateOf<typeof notificationStates>;
