import { NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import {
  createProviderUnavailableError,
  ProviderRefusedError,
} from "../../../documents/card-payments/errors.ts";
import { retryWithNewKey } from "../../../documents/card-payments/fresh-key.ts";
import type {
  AccountRequest,
  PaymentProvider,
  RemoteAccount,
} from "../../../documents/card-payments/provider.ts";
import { loadOrCreateSettings } from "../../../documents/invoices/load-settings.ts";
import { checkManages } from "../../../documents/invoices/repository.ts";
import { ConnectOffError, NotAProviderError } from "../errors.ts";
import {
  applyRemoteAccount,
  type ConnectedAccountDoc,
  viewConnectedAccount,
} from "../model.ts";
import { buildNextAccountPoll } from "../poll-account.ts";
import { connectedAccounts } from "../repository.ts";

type Context = Pick<
  ActionContext<"billing.onboardProvider">,
  "params" | "store" | "deps" | "actor" | "call"
>;

function requireProvider(deps: Context["deps"]): PaymentProvider {
  if (!deps.hasProvider) throw new ConnectOffError();
  return deps.provider();
}

async function loadAccountView({ store, deps }: Omit<Context, "params">, _id: string) {
  const account = await connectedAccounts(store.db).findOne({
    _id,
    provider: requireProvider(deps).name,
  });
  if (!account) throw new NotFoundError("The connected account");
  return viewConnectedAccount(account);
}

export const getBuildingAccount = implement(
  "billing.getBuildingAccount",
  async (context) => {
    checkManages(context.actor, context.params.id);
    return loadAccountView(context, context.params.id);
  },
);

export const getConnectedAccount = implement("billing.getConnectedAccount", (context) =>
  loadAccountView(context, context.actor.userId),
);

export const onboardBuilding = implement("billing.onboardBuilding", async (context) => {
  const { params, actor, store, call, now } = context;
  checkManages(actor, params.id);
  const settings = await loadOrCreateSettings({ db: store.db, call, now }, params.id);
  const country = params.country ?? settings.country ?? undefined;
  return onboard(context, { kind: "building", ownerId: params.id, country });
});

export const onboardProvider = implement("billing.onboardProvider", async (context) => {
  const {
    params,
    actor: { userId },
    call,
  } = context;
  if (!(await call("marketplace.isProvider", { userId })).isVerified)
    throw new NotAProviderError();
  return onboard(context, { kind: "provider", ownerId: userId, country: params.country });
});

/**
 * Reads the stored connected account from the payment provider. Opens a new account if none is stored, or if its holder
 * has closed or disconnected it.
 */
async function readOrOpenAccount(
  provider: PaymentProvider,
  storedAccount: ConnectedAccountDoc | null,
  owner: Omit<AccountRequest, "key">,
): Promise<RemoteAccount> {
  try {
    if (storedAccount) return await provider.readAccount(storedAccount.ref, owner.kind);
  } catch (error) {
    if (!(error instanceof ProviderRefusedError)) throw error;
  }
  return retryWithNewKey(
    `account/${owner.ownerId}/${storedAccount?.ref ?? "first"}`,
    (key) => provider.openAccount({ key, ...owner }),
  );
}

/**
 * Opens a connected account at the payment provider if necessary, stores it, and returns a link to the provider's
 * onboarding form. If storing fails, an unused account remains at the provider. That is harmless, because nobody
 * receives its onboarding link.
 */
async function onboard(
  { params, store, deps, actor, call }: Context,
  owner: Omit<AccountRequest, "key">,
) {
  const provider = requireProvider(deps);
  const accountFilter = { _id: owner.ownerId, provider: provider.name };
  const storedAccount = await connectedAccounts(store.db).findOne(accountFilter);
  const { email } = await call("iam.userExists", { userId: actor.userId });
  const remoteAccount = await readOrOpenAccount(provider, storedAccount, {
    ...owner,
    email,
  });
  const { ref, canReceive: _, ...state } = remoteAccount;
  const { returnUrl = deps.homeUrl, refreshUrl = returnUrl } = params;
  const { url, expiresAt } = await provider.onboardingLink({
    ref,
    returnUrl,
    refreshUrl,
  });
  return store.inTransaction(async (tx) => {
    const accounts = connectedAccounts(tx);
    const before = await accounts.findOne(accountFilter);
    // A concurrent call has stored a different account, so this call fails and the client must retry.
    if (before && before.ref !== ref && before.ref !== storedAccount?.ref)
      throw createProviderUnavailableError(provider.name);
    const versionFields = { version: 1, createdAt: tx.now, updatedAt: tx.now };
    const newAccount = {
      ...accountFilter,
      ...state,
      ...versionFields,
      kind: owner.kind,
      status: "onboarding" as const,
    };
    const after = applyRemoteAccount(
      { ...(before ?? newAccount), ref },
      remoteAccount,
      tx.now,
    );
    const { _id, ...fields } = after;
    await accounts.updateOne({ _id }, { $set: fields }, { upsert: true });
    await tx.reschedule(buildNextAccountPoll(ref, 0, tx.now));
    return {
      url,
      expiresAt: expiresAt.toISOString(),
      account: viewConnectedAccount(after),
    };
  });
}
