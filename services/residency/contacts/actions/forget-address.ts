import { newId } from "#backbone/basics";
import { blankAnswersWith } from "#backbone/support";
import { implement } from "#shared/domain/implement";
import { CONTACTS } from "../../repository.ts";
import type { ContactDoc } from "../contacts.ts";

/** Only iam knows which address the deleted account had; the event contains just the id. */
export const forgetAddress = implement(
  "residency.forgetAddress",
  ({ params: { email }, store }) =>
    store.inTransaction(async (tx) => {
      await tx.collection<ContactDoc>(CONTACTS).deleteMany({ email });
      // The request does not say whose address it was.
      await blankAnswersWith(tx, newId(), [email]);
      return {};
    }),
);
