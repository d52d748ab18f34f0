/** Reads a connected account's status: after a webhook, and for a day after its holder was sent to the form. */
import type { JobKind, NewJob, Settle, Tx } from "#backbone";
import { FIRST_DAY_LOOKS, nextLook } from "../card-payments/decisions.ts";
import { ProviderRefusedError } from "../card-payments/errors.ts";
import { PROVIDER_LANE } from "../card-payments/look.ts";
import type { Purse } from "../card-payments/model.ts";
import type { SeenAccount } from "../card-payments/provider.ts";
import { untilRefused } from "../card-payments/retries.ts";
import { observed } from "./model.ts";
import { connected } from "./repository.ts";

const KIND = "follow-account";

interface Data {
  ref: string;
  looks: number;
}

const lookAtAccount = (ref: string, dueAt: Date, looks: number): NewJob<Data> => ({
  kind: KIND,
  key: ref,
  lane: PROVIDER_LANE,
  dueAt,
  data: { ref, looks },
});

export const lookLater = (ref: string, looks: number, now: Date): NewJob<Data> =>
  lookAtAccount(ref, nextLook({ expiresAt: null }, looks, now), looks + 1);

/** @returns whether the account is one of ours */
export async function noticeAccount(
  tx: Tx<"billing">,
  { name: provider, account: ref }: Purse,
): Promise<boolean> {
  if (ref === undefined || !(await connected(tx).findOne({ ref, provider })))
    return false;
  await tx.reschedule(lookAtAccount(ref, tx.now, 0));
  return true;
}

export const followAccount: JobKind<"billing", Data> = {
  kind: KIND,
  run: async ({ data: { ref, looks } }, { store, deps }): Promise<Settle<"billing">> => {
    const known = await connected(store.db).findOne({ ref });
    if (!known) return async () => {};
    const seen = await deps
      .providerOf(known.provider)
      .readAccount(ref, known.kind)
      .catch((error: unknown): SeenAccount => {
        if (!(error instanceof ProviderRefusedError)) throw error;
        // Its holder has closed or disconnected it.
        return {
          ref,
          isSubmitted: false,
          canReceive: false,
          canPayOut: false,
          missing: [],
        };
      });
    return async (tx) => {
      const accounts = connected(tx);
      const before = await accounts.findOne({ ref });
      if (!before) return;
      const after = observed(before, seen, tx.now);
      const { _id, ...fields } = after;
      if (after !== before) await accounts.updateOne({ _id }, { $set: fields });
      if (after.status !== "active" && looks < FIRST_DAY_LOOKS)
        await tx.reschedule(lookLater(ref, looks, tx.now));
    };
  },
  ...untilRefused,
};
