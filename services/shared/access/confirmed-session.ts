/** Guards what can't be undone, or outlasts the session, against somebody who has found a logged-in browser. */
import type { Actor } from "#shared/actor";
import { ConfirmationNeededError } from "#shared/domain/errors";

/**
 * Callers without a session, such as an API key or the REPL, need no confirmation.
 * @throws ConfirmationNeededError
 */
export function checkSessionConfirmed({ isConfirmed }: Actor): void {
  if (isConfirmed === false) throw new ConfirmationNeededError();
}
