/** Publishes an operator's intervention in a payment (who, what and why) for the building's audit log. */

import type { Tx } from "#backbone";
import type { PayloadOf } from "#shared/contract";
import type { PaymentDoc } from "../../documents/card-payments/model.ts";

interface Intervention
  extends Pick<PayloadOf<"intervention.made">, "step" | "actorId" | "outcome"> {
  reason?: string | undefined;
  refundId?: string;
}

export function publishIntervention(
  tx: Tx<"billing">,
  payment: PaymentDoc,
  intervention: Intervention,
): void {
  const { _id: paymentId, subject, buildingId } = payment;
  const { step, outcome, actorId, reason = null, refundId = null } = intervention;
  tx.publish("intervention.made", {
    step,
    ...(outcome && { outcome }),
    subject,
    buildingId,
    paymentId,
    refundId,
    reason,
    actorId,
  });
}
