/** Deletes the address of a deleted account from other people's contact lists. */
import { type JobKind, untilDone } from "#backbone";

export const FORGET_ADDRESS = "forget-address";

/** Until then, the address is stored only in the job. */
export const forgetAddress: JobKind<"iam", { email: string }> = {
  kind: FORGET_ADDRESS,
  async run({ data: { email } }, { call }) {
    await call("residency.forgetAddress", { email });
    return async () => {};
  },
  ...untilDone,
};
