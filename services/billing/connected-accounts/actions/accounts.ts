import { NotFoundError } from "#backbone/basics";
import { type ActionContext, implement } from "#shared/domain/implement";
import { ProviderRefusedError, providerUnavailable } from "../../card-payments/errors.ts";
import { withFreshKey } from "../../card-payments/fresh-key.ts";
import type {
  AccountRequest,
  PaymentProvider,
  SeenAccount,
} from "../../card-payments/provider.ts";
import { loadOrCreateSettings } from "../../invoices/load-settings.ts";
import { checkManages } from "../../invoices/repository.ts";
import { ConnectOffError, NotAProviderError } from "../errors.ts";
import { lookLater } from "../follow-account.ts";
import { type ConnectedDoc, observed, viewConnected } from "../model.ts";
import { connected } from "../repository.ts";

type Context = Pick<
  ActionContext<"billing.onboardProvider">,
  "params" | "store" | "deps" | "actor" | "call"
>;

function providerIn(deps: Context["deps"]): PaymentProvider {
  if (!deps.hasProvider) throw new ConnectOffError();
  return deps.provider();
}

async function show({ store, deps }: Omit<Context, "params">, _id: string) {
  const account = await connected(store.db).findOne({
    _id,
    provider: providerIn(deps).name,
  });
  if (!account) throw new NotFoundError("The connected account");
  return viewConnected(account);
}

export const getBuildingAccount = implement(
  "billing.getBuildingAccount",
  async (context) => {
    checkManages(context.actor, context.params.id);
    return show(context, context.params.id);
  },
);

export const getConnectedAccount = implement("billing.getConnectedAccount", (context) =>
  show(context, context.actor.userId),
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

/** Opens an account if there is none, or if its holder has closed or disconnected it. */
async function accountAt(
  provider: PaymentProvider,
  known: ConnectedDoc | null,
  owner: Omit<AccountRequest, "key">,
): Promise<SeenAccount> {
  try {
    if (known) return await provider.readAccount(known.ref, owner.kind);
  } catch (error) {
    if (!(error instanceof ProviderRefusedError)) throw error;
  }
  return withFreshKey(`account/${owner.ownerId}/${known?.ref ?? "first"}`, (key) =>
    provider.openAccount({ key, ...owner }),
  );
}

/** An account that is opened and not stored does no harm, since nobody gets its link. */
async function onboard(
  { params, store, deps, actor, call }: Context,
  owner: Omit<AccountRequest, "key">,
) {
  const provider = providerIn(deps);
  const mine = { _id: owner.ownerId, provider: provider.name };
  const known = await connected(store.db).findOne(mine);
  const { email } = await call("iam.userExists", { userId: actor.userId });
  const seen = await accountAt(provider, known, { ...owner, email });
  const { ref, canReceive: _, ...state } = seen;
  const { returnUrl = deps.homeUrl, refreshUrl = returnUrl } = params;
  const { url, expiresAt } = await provider.onboardingLink({
    ref,
    returnUrl,
    refreshUrl,
  });
  return store.inTransaction(async (tx) => {
    const accounts = connected(tx);
    const before = await accounts.findOne(mine);
    // A concurrent call has stored another account.
    if (before && before.ref !== ref && before.ref !== known?.ref)
      throw providerUnavailable(provider.name);
    const stamp = { version: 1, createdAt: tx.now, updatedAt: tx.now };
    const first = {
      ...mine,
      ...state,
      ...stamp,
      kind: owner.kind,
      status: "onboarding" as const,
    };
    const after = observed({ ...(before ?? first), ref }, seen, tx.now);
    const { _id, ...fields } = after;
    await accounts.updateOne({ _id }, { $set: fields }, { upsert: true });
    await tx.reschedule(lookLater(ref, 0, tx.now));
    return { url, expiresAt: expiresAt.toISOString(), account: viewConnected(after) };
  });
}
