import type { Tx } from "#backbone";
import { later, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { countAttempt } from "#shared/access/attempt-limits";
import { implement } from "#shared/domain/implement";
import {
  EmailTakenError,
  EmailTokenError,
  OwnerLoginNeededError,
  SameEmailError,
} from "../../errors.ts";
import {
  publishRegistrationRepeated,
  publishSecurityChanged,
  publishUpdated,
} from "../../events.ts";
import type { EmailChange, UserDoc } from "../../model.ts";
import { changeUser, findUser, users } from "../../repository.ts";
import { endAccess } from "../../sessions/end-access.ts";
import { emailChangeLimit } from "../../sessions/limits.ts";
import { reauthenticate } from "../../sessions/reauthenticate.ts";
import {
  type AddressKind,
  buildEmailToken,
  confirmAddress,
  EMAIL_CHANGE_TTL_MS,
  readEmailToken,
} from "../email-change.ts";
import { announceVerified } from "../registration.ts";

/**
 * Starts a change of the caller's e-mail address. The response is the same whether or not the new address already has
 * an account, so that the caller can't find out which addresses are registered. Only the owner of such an account is
 * told, by e-mail.
 */
export const changeEmail = implement("iam.changeEmail", async (context) => {
  const { email, ...credentials } = context.params;
  const { _id: userId, email: currentEmail } = await reauthenticate(context, credentials);
  if (email === currentEmail) throw new SameEmailError();
  await countAttempt(context.store.db, emailChangeLimit(userId), context.now);
  await context.store.inTransaction((tx) => startEmailChange(tx, userId, email, false));
  return {};
});

/**
 * Lets an administrator start a change of address for a user who has lost access to the old address. The administrator
 * vouches for the user, so the old address counts as confirmed. Administrators can list all accounts, so they may be told
 * that the new address is taken.
 */
export const replaceEmail = implement(
  "iam.replaceEmail",
  ({ params: { id, email }, store }) =>
    store.inTransaction(async (tx) => {
      await startEmailChange(tx, id, email, true);
      return {};
    }),
);

/**
 * Stores a pending change of address, and publishes the event that causes the confirmation e-mails.
 * @throws NotFoundError, SameEmailError, EmailTakenError
 */
async function startEmailChange(
  tx: Tx<"iam">,
  userId: string,
  email: string,
  isByAdmin: boolean,
): Promise<void> {
  const existingUser = await users(tx).findOne({ email });
  const expiresAt = later(tx.now, EMAIL_CHANGE_TTL_MS);
  const confirmed: AddressKind[] = isByAdmin ? ["old"] : [];
  const emailChange: EmailChange = {
    id: newId(),
    email,
    confirmed,
    isByAdmin,
    expiresAt,
  };
  const { emailVerifiedAt } = await changeUser(tx, userId, (user) => {
    if (user.email === email) throw new SameEmailError();
    return { emailChange };
  });
  const changeId = emailChange.id;
  const isAddressUnused = !existingUser?.emailVerifiedAt;
  if (isByAdmin && !isAddressUnused) throw new EmailTakenError();
  tx.publish(
    "email_change.created",
    {
      changeId,
      userId,
      isFree: isAddressUnused,
      ...(!emailVerifiedAt && { isOldUnverified: true }),
    },
    { aggregateId: changeId },
  );
  if (!isAddressUnused) publishRegistrationRepeated(tx, existingUser);
}

export const confirmEmail = implement(
  "iam.confirmEmail",
  async ({ deps, logAccount, params, actorOrNull, store }) => {
    const { keys } = await deps.loadSecrets();
    const { userId, changeId, side } = readEmailToken(keys, params.token);
    logAccount(userId);
    return store
      .inTransaction(async (tx) => {
        const user = await users(tx).findOne({ _id: userId });
        const pendingChange = user?.emailChange;
        if (!user || pendingChange?.id !== changeId || pendingChange.expiresAt <= tx.now)
          throw new EmailTokenError();
        // Without this check, a stranger could ask to move their own account to somebody else's address, and that person
        // might confirm it unawares.
        if (!pendingChange.isByAdmin && actorOrNull?.userId !== userId)
          throw new OwnerLoginNeededError();
        const { updatedChange: next, waitingFor } = confirmAddress(pendingChange, side);
        if (waitingFor === null) await applyEmailChange(tx, user, pendingChange);
        else await changeUser(tx, userId, () => ({ emailChange: next }));
        return { changed: waitingFor === null, waitingFor };
      })
      .catch((error: unknown) => {
        throw isDuplicateKey(error) ? new EmailTakenError() : error;
      });
  },
);

async function applyEmailChange(
  tx: Tx<"iam">,
  user: UserDoc,
  { email, isByAdmin }: EmailChange,
): Promise<void> {
  // If an unverified account has the new address, that account is deleted. Otherwise anybody could block an address by
  // registering it without owning it.
  const unverifiedUser = await users(tx).findOne({ email, emailVerifiedAt: null });
  if (unverifiedUser) {
    const { _id, version } = unverifiedUser;
    await users(tx).deleteOne({ _id });
    tx.publish(
      "user.deleted",
      { userId: _id, version: version + 1 },
      { aggregateId: _id, aggregateVersion: version + 1 },
    );
  }
  const updatedUser = await endAccess(tx, user._id, "email_changed", () => ({
    email,
    emailVerifiedAt: tx.now,
  }));
  publishUpdated(tx, updatedUser, { email });
  announceVerified(tx, updatedUser);
  // An address that was never verified is not told, because it may be a stranger's.
  if (isByAdmin && user.emailVerifiedAt)
    publishSecurityChanged(tx, user._id, "email_replaced", { formerEmail: user.email });
}

export const emailChange = implement(
  "iam.emailChange",
  async ({ deps, params, store, now }) => {
    const { userId, changeId } = params;
    const { emailChange: change } = (await findUser(store.db, userId)) ?? {};
    if (change?.id !== changeId || change.expiresAt <= now) return { change: null };
    const { keys } = await deps.loadSecrets();
    const buildToken = (side: AddressKind): string =>
      buildEmailToken(keys, userId, changeId, side);
    const { email, expiresAt } = change;
    return {
      change: {
        email,
        tokens: {
          old: change.confirmed.includes("old") ? null : buildToken("old"),
          new: buildToken("new"),
        },
        expiresAt: expiresAt.toISOString(),
      },
    };
  },
);
