/** Deletes the address of a deleted account from the contact lists, on which owners and tenants stay by name. */

import { type JobKind, untilDone } from "#backbone";
import type { ParamsOf } from "#shared/contract";

export const FORGET_ADDRESS = "forget-address";

/** Until then, address and name are stored only in the job. */
export const forgetAddress: JobKind<"iam", ParamsOf<"residency.forgetAddress">> = {
  kind: FORGET_ADDRESS,
  async run({ data }, { call }) {
    await call("residency.forgetAddress", data);
    return async () => {};
  },
  ...untilDone,
};
