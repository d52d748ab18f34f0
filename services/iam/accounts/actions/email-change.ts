import type { Tx } from "#backbone";
import { later, newId } from "#backbone/basics";
import { isDuplicateKey } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { EmailTakenError, EmailTokenError, SameEmailError } from "../../errors.ts";
import { publishEmailVerified, publishRepeated, publishUpdated } from "../../events.ts";
import type { EmailChange } from "../../model.ts";
import { changeUser, findUser, users } from "../../repository.ts";
import { countTry, emailChangeLimit } from "../../sessions/attempt-limits.ts";
import { prove } from "../../sessions/reauthenticate.ts";
import {
  confirmedBy,
  EMAIL_CHANGE_LIFE_MS,
  emailTokenOf,
  readEmailToken,
  type Side,
} from "../email-change.ts";

/** Whether the new address has an account is revealed to its owner only. */
export const changeEmail = implement("iam.changeEmail", async (context) => {
  const { email, ...proof } = context.params;
  const { _id: userId, email: known } = await prove(context, proof);
  if (email === known) throw new SameEmailError();
  await countTry(context.store.db, emailChangeLimit(userId), context.now);
  await context.store.inTransaction((tx) => begin(tx, userId, email, []));
  return {};
});

/** For people who have lost access to the old address. The administrator, who knows them, confirms in its place. */
export const replaceEmail = implement(
  "iam.replaceEmail",
  async ({ params: { id, email }, store }) => {
    await store.inTransaction((tx) => begin(tx, id, email, ["old"]));
    return {};
  },
);

/** @throws NotFoundError, SameEmailError */
async function begin(
  tx: Tx<"iam">,
  userId: string,
  email: string,
  confirmed: EmailChange["confirmed"],
): Promise<void> {
  const taken = await users(tx).findOne({ email });
  const expiresAt = later(tx.now, EMAIL_CHANGE_LIFE_MS);
  const emailChange: EmailChange = { id: newId(), email, confirmed, expiresAt };
  await changeUser(tx, userId, (user) => {
    if (user.email === email) throw new SameEmailError();
    return { emailChange };
  });
  const changeId = emailChange.id;
  const isFree = !taken?.emailVerifiedAt;
  tx.publish(
    "email_change.created",
    { changeId, userId, isFree },
    { aggregateId: changeId },
  );
  if (!isFree) publishRepeated(tx, taken);
}

export const confirmEmail = implement(
  "iam.confirmEmail",
  async ({ deps, params, store }) => {
    const { keys } = await deps.secrets();
    const { userId, changeId, side } = readEmailToken(keys, params.token);
    return store
      .inTransaction(async (tx) => {
        const user = await users(tx).findOne({ _id: userId });
        const asked = user?.emailChange;
        if (asked?.id !== changeId || asked.expiresAt <= tx.now)
          throw new EmailTokenError();
        const { next, waitingFor } = confirmedBy(asked, side);
        if (waitingFor === null) await move(tx, userId, asked.email);
        else await changeUser(tx, userId, () => ({ emailChange: next }));
        return { changed: waitingFor === null, waitingFor };
      })
      .catch((error: unknown) => {
        throw isDuplicateKey(error) ? new EmailTakenError() : error;
      });
  },
);

async function move(tx: Tx<"iam">, userId: string, email: string): Promise<void> {
  // An unverified account can't keep the address from its owner.
  const squatter = await users(tx).findOne({ email, emailVerifiedAt: null });
  if (squatter) {
    const { _id, version } = squatter;
    await users(tx).deleteOne({ _id });
    tx.publish(
      "user.deleted",
      { userId: _id, version: version + 1 },
      { aggregateId: _id, aggregateVersion: version + 1 },
    );
  }
  const changed = await changeUser(tx, userId, () => ({
    email,
    emailVerifiedAt: tx.now,
    emailChange: null,
  }));
  publishUpdated(tx, changed, { email });
  publishEmailVerified(tx, changed);
}

export const emailChange = implement(
  "iam.emailChange",
  async ({ deps, params, store, now }) => {
    const { userId, changeId } = params;
    const { emailChange: change } = (await findUser(store.db, userId)) ?? {};
    if (change?.id !== changeId || change.expiresAt <= now) return { change: null };
    const { keys } = await deps.secrets();
    const tokenOf = (side: Side): string => emailTokenOf(keys, userId, changeId, side);
    const { email, expiresAt } = change;
    return {
      change: {
        email,
        tokens: {
          old: change.confirmed.includes("old") ? null : tokenOf("old"),
          new: tokenOf("new"),
        },
        expiresAt: expiresAt.toISOString(),
      },
    };
  },
);
