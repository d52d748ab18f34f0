import { implement } from "#shared/domain/implement";
import { viewPayment } from "../model.ts";
import { findPayment } from "../repository.ts";

export const getPayment = implement(
  "billing.getPayment",
  async ({ params, actor, store }) =>
    viewPayment(await findPayment(store.db, params.id, actor)),
);
