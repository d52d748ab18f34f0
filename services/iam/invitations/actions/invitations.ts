import { type ActionContext, implement } from "#shared/domain/implement";
import { registerVerifiedUser } from "../../accounts/registration.ts";
import {
  AccountNeededError,
  EmailTakenError,
  InvitationInvalidError,
} from "../../errors.ts";
import { hashPassword } from "../../passwords/hash.ts";
import { checkPassword } from "../../passwords/strength.ts";
import { findUserByEmail } from "../../repository.ts";
import {
  acceptStaffInvitation,
  acceptUnitInvitation,
  findInvitation,
} from "../find-and-accept.ts";
import { buildInvitationToken, readInvitationToken } from "../token.ts";

type Context =
  ActionContext<"iam.showInvitation"> | ActionContext<"iam.acceptInvitation">;

/**
 * Loads the invitation that the request's token refers to, and the verified account (if any) with the invited address.
 * @throws InvitationInvalidError
 */
async function loadInvitationAndOwner({
  deps: { loadSecrets },
  call,
  params,
  store,
  now,
}: Context) {
  const { keys } = await loadSecrets();
  const id = readInvitationToken(keys, params.token);
  const invitation = await findInvitation({ db: store.db, call, now }, id);
  if (!invitation) throw new InvitationInvalidError();
  const user = await findUserByEmail(store.db, invitation.email);
  // An unverified account doesn't count as the address's owner, because a stranger may have registered it.
  const owner = user?.emailVerifiedAt ? user : null;
  if (invitation.acceptedBy !== null && invitation.acceptedBy !== owner?._id)
    throw new InvitationInvalidError();
  return { id, invitation, owner };
}

export const showInvitation = implement("iam.showInvitation", async (context) => {
  const { invitation, owner } = await loadInvitationAndOwner(context);
  return {
    ...invitation,
    hasAccount: owner !== null,
    isAccepted: invitation.acceptedBy !== null,
  };
});

/**
 * Creates the account if necessary, and then gives it the residency or the role. If that second step fails, the client
 * can repeat the request, which then finds the account and needs no password.
 */
export const acceptInvitation = implement("iam.acceptInvitation", async (context) => {
  const { id, invitation, owner } = await loadInvitationAndOwner(context);
  const userId = owner?._id ?? (await createAccount(context, invitation.email));
  const result =
    invitation.role === null
      ? await acceptUnitInvitation(context.call, id, userId)
      : await context.store.inTransaction((tx) =>
          acceptStaffInvitation(tx, context.deps, id, userId),
        );
  context.deps.invalidateActorCache(userId);
  return { created: owner === null, ...result };
});

/**
 * Creates a verified account for the invited address, and returns its id.
 * @throws AccountNeededError if the request has no password or no name
 * @throws WeakPasswordError
 */
async function createAccount(
  context: ActionContext<"iam.acceptInvitation">,
  email: string,
): Promise<string> {
  const { params, store } = context;
  const { password, displayName, locale = "en", timeZone = "UTC" } = params;
  if (password === undefined || displayName === undefined) throw new AccountNeededError();
  await checkPassword(password, [email, displayName]);
  const passwordHash = await hashPassword(password);
  const account = { email, passwordHash, displayName, locale, timeZone };
  const save = () => store.inTransaction((tx) => registerVerifiedUser(tx, account));
  // Tries once more if a concurrent request has just created the account. The second attempt finds that account.
  return save().catch((error: unknown) =>
    error instanceof EmailTakenError ? save() : Promise.reject(error),
  );
}

export const invitationToken = implement(
  "iam.invitationToken",
  async ({ deps: { loadSecrets }, params }) => {
    const { keys } = await loadSecrets();
    return { token: buildInvitationToken(keys, params.id) };
  },
);
