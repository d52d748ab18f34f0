/** The part of the billing service's contract that declares the links between user accounts and payer accounts. */
import Type from "typebox";
import { action, event } from "#shared/contract";
import { byId, command, described, Id, nullable, oneOf } from "#shared/fields";
import { Amount, Currency, Day } from "../basics/schemas.ts";
import { AccountSchema, ItemSchema } from "../payers/schemas.ts";

const MAX_MOVE_IDS = 1_000;

export const LinkSchema = Type.Object({
  status: described(
    oneOf("suggested", "unconfirmed"),
    "suggested: the login has the payer's name, and no access. unconfirmed: it has the account, without a verified address or a recorded decision.",
  ),
  accountId: Id,
  accountName: Type.String(),
  payerId: Id,
  displayName: Type.String(),
  email: nullable(Type.String({ description: "The login's verified address." })),
  unitName: Type.String(),
  relation: Type.String({ description: "Of the login to the flat: owner, tenant, …" }),
});

export const SplitSchema = Type.Object({
  accountId: described(Id, "The account on which none of the flat's payers is charged."),
  accountName: Type.String(),
  unitId: Id,
  unitName: Type.String(),
  name: Type.String({ description: "Who pays for its days by now." }),
  payerId: nullable(described(Id, "Their login.")),
  intoId: nullable(described(Id, "Their account. null: they have none yet.")),
});

export const MovableSchema = Type.Object({
  id: described(Id, "Of an invoice or an item."),
  kind: Type.Union([Type.Literal("invoice"), ItemSchema.properties.kind]),
  day: Day,
  text: Type.String(),
  amount: Amount,
  currency: Currency,
  moves: described(
    oneOf("always", "by_default", "if_named"),
    "Whether it goes with the login. Its bookings and card payments always do.",
  ),
});

const linkFields = { buildingId: Id, accountId: Id, userId: Id };

export const linkEvents = {
  /** A user was linked to a payer account, or a manager has confirmed an existing link. */
  "payer_account.linked": event({ ...linkFields, by: oneOf("address", "manager") }),
  /** A manager has decided that a payer account does not belong to this user. */
  "payer_account.unlinked": event({
    ...linkFields,
    movedTo: nullable(
      described(Id, "The login's new account. null: the link was only suggested."),
    ),
  }),
};

export const linkActions = {
  listPayerLinks: action({
    summary:
      "For a manager to decide: logins and accounts that only a name connects, and accounts that a corrected name may have split",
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
      "The invoices and payments that can go with a login when it loses the account",
    access: "manager",
    params: byId,
    result: Type.Object({ items: Type.Array(MovableSchema) }),
    rest: { method: "GET", path: "/payer-accounts/{id}/unlink-preview" },
  }),
  unlinkPayerAccount: action({
    summary: "Take an account away from a login, or reject the suggestion to link them",
    access: "manager",
    params: {
      id: Id,
      payerId: Id,
      moveIds: Type.Optional(
        Type.Array(Id, {
          maxItems: MAX_MOVE_IDS,
          description: "The login's own invoices and items. Default: as in the preview.",
        }),
      ),
    },
    result: AccountSchema,
    rest: command("/payer-accounts/{id}/unlink"),
  }),
};
