import { stateMachine } from "#shared/states";

/**
 * A provider's earning from a job. `stopped`: the job is disputed. `returned`: it was fully refunded. A
 * transfer that fails makes it payable again.
 */
export const earningStates = stateMachine(["held"], {
  held: ["payable", "stopped", "returned"],
  payable: ["paid_out", "stopped", "returned"],
  stopped: ["payable", "returned"],
  paid_out: ["returned", "payable"],
  returned: [],
});
