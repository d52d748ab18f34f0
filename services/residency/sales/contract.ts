/** Declares the actions with which managers check records that may hide an unfinished sale. */
import Type from "typebox";
import { action } from "#shared/contract";
import { byId, described, Id, nullable, oneOf } from "#shared/fields";

const SaleQuestionSchema = Type.Object({
  id: Id,
  kind: described(
    oneOf(
      "unconfirmed",
      "shared_details",
      "later_owner",
      "earlier_family",
      "left_behind",
    ),
    "`unconfirmed`: a contact got another name and a later first day, and nobody has said whether that was a sale. `shared_details`: a contact has the previous person's e-mail address or phone number. `later_owner`: an owner has no last day, although another owner came later. `earlier_family`: a family member has no last day, although all owners and tenants came later. `left_behind`: a family member has no last day, although the resident to whom they belong leaves or has left.",
  ),
  unitId: Id,
  unitName: Type.String(),
  name: described(Type.String(), "The later person, who may be the buyer."),
  formerName: described(Type.String(), "The earlier person, who may be the seller."),
  contactId: nullable(
    described(Id, "The contact, if the kind is `unconfirmed` or `shared_details`."),
  ),
  hasJoined: described(Type.Boolean(), "True if somebody has joined as this contact."),
});

export const saleActions = {
  listSaleQuestions: action({
    summary: "List the people of a building whose records may hide an unfinished sale",
    access: "manager",
    params: byId,
    result: Type.Object({ items: Type.Array(SaleQuestionSchema) }),
    rest: { method: "GET", path: "/buildings/{id}/sale-questions" },
  }),
  dismissSaleQuestion: action({
    summary: "Dismiss a question about a sale, because the unit's records are right",
    access: "manager",
    params: { id: Id, questionId: Id },
    rest: {
      method: "DELETE",
      path: "/units/{id}/sale-questions/{questionId}",
      status: 204,
    },
  }),
};
