import { stateMachine } from "#shared/states";

/** `offered`: the time is held for the first person for a while. */
export const waitingStates = stateMachine(["waiting"], {
  waiting: ["offered", "lapsed", "left"],
  offered: ["booked", "lapsed", "left"],
  booked: [],
  lapsed: [],
  left: [],
});

/** Free bookings that need no approval start as confirmed. */
export const bookingStates = stateMachine(
  ["pending_payment", "pending_approval", "confirmed"],
  {
    pending_payment: ["confirmed", "pending_approval", "expired", "cancelled"],
    pending_approval: ["confirmed", "rejected", "expired", "cancelled"],
    confirmed: ["checked_in", "completed", "cancelled", "no_show", "pending_approval"],
    checked_in: ["completed", "cancelled"],
    completed: [],
    cancelled: [],
    rejected: [],
    expired: [],
    no_show: [],
  },
);
