import { stateMachine } from "#shared/states";

/**
 * An issued invoice is immutable; its status follows from the amounts paid and credited, and from the date. `void`: a
 * discarded draft, or a fully credited invoice. A payment that is taken back reopens it.
 */
export const invoiceStates = stateMachine(["draft"], {
  draft: ["issued", "void"],
  issued: ["partly_paid", "paid", "overdue", "void"],
  partly_paid: ["issued", "paid", "overdue", "void"],
  overdue: ["paid", "void"],
  paid: ["issued", "partly_paid", "overdue", "void"],
  void: [],
});
