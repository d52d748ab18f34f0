/**
 * The background job that polls the payment provider for a connected account's status. It starts after a webhook, or
 * when the holder gets the onboarding link. It repeats for up to a day while the account is not active.
 */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import {
  computeNextPollTime,
  FIRST_DAY_POLLS,
} from "../../documents/card-payments/decisions.ts";
import { ProviderRefusedError } from "../../documents/card-payments/errors.ts";
import type { ProviderAccount } from "../../documents/card-payments/model.ts";
import { PROVIDER_LANE } from "../../documents/card-payments/poll-job.ts";
import type { RemoteAccount } from "../../documents/card-payments/provider.ts";
import { retryUntilRefused } from "../../documents/card-payments/retries.ts";
import { applyRemoteAccount } from "./model.ts";
import { connectedAccounts } from "./repository.ts";

const JOB_KIND = "follow-account";

interface JobData {
  ref: string;
  /** The number of polls so far, which determines the delay until the next poll. */
  looks: number;
}

const buildAccountPollJob = (
  ref: string,
  dueAt: Date,
  pollCount: number,
): NewJob<JobData> => ({
  kind: JOB_KIND,
  key: ref,
  lane: PROVIDER_LANE,
  dueAt,
  data: { ref, looks: pollCount },
});

export const buildNextAccountPoll = (
  ref: string,
  pollCount: number,
  now: Date,
): NewJob<JobData> =>
  buildAccountPollJob(
    ref,
    computeNextPollTime({ expiresAt: null }, pollCount, now),
    pollCount + 1,
  );

/**
 * Schedules an immediate poll of a connected account.
 * @returns false if billing doesn't know the account
 */
export async function pollAccountNow(
  tx: Tx<"billing">,
  { name: provider, account: ref }: ProviderAccount,
): Promise<boolean> {
  if (ref === undefined || !(await connectedAccounts(tx).findOne({ ref, provider })))
    return false;
  await tx.reschedule(buildAccountPollJob(ref, tx.now, 0));
  return true;
}

export const pollAccountJob: JobKind<"billing", JobData> = {
  kind: JOB_KIND,
  run: async (
    { data: { ref, looks: pollCount } },
    { store, deps },
  ): Promise<Settle<"billing">> => {
    const storedAccount = await connectedAccounts(store.db).findOne({ ref });
    if (!storedAccount) return async () => {};
    const remoteAccount = await deps
      .providerOf(storedAccount.provider)
      .readAccount(ref, storedAccount.kind)
      .catch((error: unknown): RemoteAccount => {
        if (!(error instanceof ProviderRefusedError)) throw error;
        // The provider rejects the request if the holder has closed or disconnected the account, so the account is
        // treated as unable to receive money.
        return {
          ref,
          isSubmitted: false,
          canReceive: false,
          canPayOut: false,
          missing: [],
        };
      });
    return async (tx) => {
      const accounts = connectedAccounts(tx);
      const before = await accounts.findOne({ ref });
      if (!before) return;
      const after = applyRemoteAccount(before, remoteAccount, tx.now);
      const { _id, ...fields } = after;
      if (after !== before) await accounts.updateOne({ _id }, { $set: fields });
      if (after.status !== "active" && pollCount < FIRST_DAY_POLLS)
        await tx.reschedule(buildNextAccountPoll(ref, pollCount, tx.now));
    };
  },
  ...retryUntilRefused,
};
