/** The part of the billing service's contract that declares the links between user accounts and payer accounts. */
import Type from "typebox";
import { action, event } from "#shared/contract";
import { byId, command, described, Id, nullable, oneOf } from "#shared/fields";
import { AccountSchema, ItemSchema } from "../../books/payers/schemas.ts";
import { Amount, Currency, Day } from "../../documents/basics/schemas.ts";

const MAX_MOVE_IDS = 1_000;

export const LinkSchema = Type.Object({
  status: described(
    oneOf("suggested", "unconfirmed"),
    "`suggested`: the user has the same name as the payer, but has no access to the payer account. `unconfirmed`: the user has access, although there is no verified e-mail address or recorded decision for the link.",
  ),
  accountId: Id,
  accountName: Type.String(),
  payerId: Id,
  displayName: Type.String(),
  email: nullable(Type.String({ description: "The user's verified e-mail address." })),
  unitName: Type.String(),
  relation: Type.String({
    description: "The user's relation to the unit, such as owner or tenant.",
  }),
});

export const SplitSchema = Type.Object({
  accountId: described(
    Id,
    "The payer account that may be a duplicate. None of the unit's payers is charged on it.",
  ),
  accountName: Type.String(),
  unitId: Id,
  unitName: Type.String(),
  name: Type.String({
    description:
      "The name of the person who is now recorded as the unit's payer for the days that this account was charged for.",
  }),
  payerId: nullable(described(Id, "The id of that person's user account.")),
  intoId: nullable(
    described(
      Id,
      "The id of that person's payer account, into which this account can be merged. It is null if they have none yet.",
    ),
  ),
});

export const MovableSchema = Type.Object({
  id: described(Id, "The id of an invoice, or of another item on the account."),
  kind: Type.Union([Type.Literal("invoice"), ItemSchema.properties.kind]),
  day: Day,
  text: Type.String(),
  amount: Amount,
  currency: Currency,
  moves: described(
    oneOf("always", "by_default", "if_named"),
    "Whether this line moves to the user's new account when the link is undone. The user's bookings and card payments always move.",
  ),
});

const linkFields = { buildingId: Id, accountId: Id, userId: Id };

export const linkEvents = {
  /**
   * A user was linked to a payer account, or a manager has confirmed a link or merged a user's account with another
   * account.
   */
  "payer_account.linked": event({ ...linkFields, by: oneOf("address", "manager") }),
  /** A manager has decided that a payer account does not belong to this user. */
  "payer_account.unlinked": event({
    ...linkFields,
    movedTo: nullable(
      described(
        Id,
        "The user's new payer account. It is null if the link was only suggested.",
      ),
    ),
  }),
};

export const linkActions = {
  listPayerLinks: action({
    summary:
      "List the links between users and payer accounts that are based only on a name, and the accounts that a corrected name may have split, for a manager to decide",
    access: "manager",
    params: byId,
    result: Type.Object({
      items: Type.Array(LinkSchema),
      splitAccounts: Type.Array(SplitSchema),
    }),
    rest: { method: "GET", path: "/buildings/{id}/payer-links" },
  }),
  previewUnlink: action({
    summary:
      "List the invoices and payments that can move to a user's new payer account when the user is unlinked from this one",
    access: "manager",
    params: byId,
    result: Type.Object({ items: Type.Array(MovableSchema) }),
    rest: { method: "GET", path: "/payer-accounts/{id}/unlink-preview" },
  }),
  unlinkPayerAccount: action({
    summary: "Unlink a payer account from a user, or reject the suggestion to link them",
    access: "manager",
    params: {
      id: Id,
      payerId: Id,
      moveIds: Type.Optional(
        Type.Array(Id, {
          maxItems: MAX_MOVE_IDS,
          description:
            "The ids of the invoices and items that belong to the user, and move to their new account. The default is what the preview shows.",
        }),
      ),
    },
    result: AccountSchema,
    rest: command("/payer-accounts/{id}/unlink"),
  }),
};
