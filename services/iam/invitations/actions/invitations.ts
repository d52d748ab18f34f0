import { type ActionContext, implement } from "#shared/domain/implement";
import { registerInvited } from "../../accounts/registration.ts";
import {
  AccountNeededError,
  EmailTakenError,
  InvitationInvalidError,
} from "../../errors.ts";
import { hashPassword } from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { findUserByEmail } from "../../repository.ts";
import { openInvitation, takeHome, takeWork } from "../kinds.ts";
import { invitationTokenOf, readInvitationToken } from "../token.ts";

type Context =
  | ActionContext<"iam.showInvitation">
  | ActionContext<"iam.acceptInvitation">;

/** @throws InvitationInvalidError */
async function read({ deps: { secrets }, call, params, store, now }: Context) {
  const { keys } = await secrets();
  const id = readInvitationToken(keys, params.token);
  const invitation = await openInvitation({ db: store.db, call, now }, id);
  if (!invitation) throw new InvitationInvalidError();
  const user = await findUserByEmail(store.db, invitation.email);
  // An unverified account may have been created by a stranger.
  const owner = user?.emailVerifiedAt ? user : null;
  if (invitation.acceptedBy !== null && invitation.acceptedBy !== owner?._id)
    throw new InvitationInvalidError();
  return { id, invitation, owner };
}

export const showInvitation = implement("iam.showInvitation", async (context) => {
  const { invitation, owner } = await read(context);
  return { ...invitation, hasAccount: owner !== null };
});

/** If the second step fails, the request can be repeated: the account exists then, and needs no password. */
export const acceptInvitation = implement("iam.acceptInvitation", async (context) => {
  const { id, invitation, owner } = await read(context);
  const userId = owner?._id ?? (await makeAccount(context, invitation.email));
  const accepted =
    invitation.role === null
      ? await takeHome(context.call, id, userId)
      : await context.store.inTransaction((tx) => takeWork(tx, context.deps, id, userId));
  context.deps.sessionChanged(userId);
  return { created: owner === null, ...accepted };
});

/** @throws AccountNeededError, WeakPasswordError */
async function makeAccount(
  context: ActionContext<"iam.acceptInvitation">,
  email: string,
): Promise<string> {
  const { params, store } = context;
  const { password, displayName, locale = "en", timeZone = "UTC" } = params;
  if (password === undefined || displayName === undefined) throw new AccountNeededError();
  await checkPassword(password, [email, displayName]);
  const passwordHash = await hashPassword(password);
  const account = { email, passwordHash, displayName, locale, timeZone };
  const save = () => store.inTransaction((tx) => registerInvited(tx, account));
  // If two requests accept at once, the second finds the first one's account.
  return save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
}

export const invitationToken = implement(
  "iam.invitationToken",
  async ({ deps: { secrets }, params }) => {
    const { keys } = await secrets();
    return { token: invitationTokenOf(keys, params.id) };
  },
);
