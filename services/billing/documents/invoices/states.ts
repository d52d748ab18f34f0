import { stateMachine } from "#shared/states";

/**
 * The allowed status changes of an invoice. The status of an issued invoice follows from the amounts paid and credited,
 * and from its due date. `void` means a discarded draft or a fully credited invoice. A paid invoice becomes unpaid
 * again if its payment is reversed.
 */
export const invoiceStates = stateMachine(["draft"], {
  draft: ["issued", "void"],
  issued: ["partly_paid", "paid", "overdue", "void"],
  partly_paid: ["issued", "paid", "overdue", "void"],
  overdue: ["paid", "void"],
  paid: ["issued", "partly_paid", "overdue", "void"],
  void: [],
});
