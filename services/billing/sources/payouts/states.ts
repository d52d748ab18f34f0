import { stateMachine } from "#shared/states";

/**
 * The allowed status changes of a service provider's earning. It is `held` until the job ends, `stopped` while the job
 * is disputed, and `returned` after a full refund. If its transfer fails, a `paid_out` earning becomes `payable` again.
 * An operator's payout by hand makes a `held` or `stopped` earning `paid_out`.
 */
export const earningStates = stateMachine(["held"], {
  held: ["payable", "stopped", "returned", "paid_out"],
  payable: ["paid_out", "stopped", "returned"],
  stopped: ["payable", "returned", "paid_out"],
  paid_out: ["returned", "payable"],
  returned: [],
});
