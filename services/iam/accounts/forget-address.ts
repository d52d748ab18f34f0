/**
 * Removes a deleted account's e-mail address from the buildings' contact lists. The names of owners and tenants stay on
 * these lists.
 */

import { type JobKind, untilDone } from "#backbone";
import type { ParamsOf } from "#shared/contract";

export const FORGET_ADDRESS_JOB = "forget-address";

/**
 * The job that asks the residency service to remove the address. The account is already deleted, so the job's data
 * carries the address and the name.
 */
export const forgetAddressJob: JobKind<"iam", ParamsOf<"residency.forgetAddress">> = {
  kind: FORGET_ADDRESS_JOB,
  async run({ data }, { call }) {
    await call("residency.forgetAddress", data);
    return async () => {};
  },
  ...untilDone,
};
