import { implement } from "#shared/domain/implement";
import { canonicalEmail } from "#shared/formats/email";
import { findPage } from "#shared/mongo/find-page";
import { viewDelivery } from "../../model.ts";
import { deliveries } from "../../repository.ts";

export const listDeliveries = implement(
  "notifications.listDeliveries",
  ({ params, store }) => {
    const { channel, to } = params;
    // Matches `to` both as given and in lower case, because e-mail addresses are stored in lower case, but push
    // endpoints are case-sensitive.
    const filter = {
      ...(channel !== undefined && { channel }),
      ...(to !== undefined && { to: { $in: [to, canonicalEmail(to)] } }),
    };
    return findPage(deliveries(store.db), filter, params, viewDelivery);
  },
);
