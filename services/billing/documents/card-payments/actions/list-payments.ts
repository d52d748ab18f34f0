import { implement } from "#shared/domain/implement";
import { viewPayment } from "../model.ts";
import { buildVisibilityFilter } from "../repository.ts";

export const listPayments = implement(
  "billing.listPayments",
  async ({ params, actor, reads }) => {
    const { buildingId, subjectId, status } = params;
    const filter = {
      ...buildVisibilityFilter(actor, buildingId),
      ...(subjectId !== undefined && { "subject.id": subjectId }),
      ...(status !== undefined && { status }),
    };
    return reads.page(filter, params, viewPayment);
  },
);
