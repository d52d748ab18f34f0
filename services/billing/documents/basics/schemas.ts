/** The fields that all of billing's schemas share. */
import Type from "typebox";
import { described, Id, nullable, text } from "#shared/fields";

export const Amount = Type.Integer({
  description:
    "An amount in minor units of the currency, such as cents, including any tax.",
});

export const Currency = Type.String({
  description: "An ISO 4217 currency code, such as EUR.",
});

export const PayerId = nullable(
  described(
    Id,
    "The id of the payer's user account. null if the payer has none, or has deleted it.",
  ),
);

export const Day = Type.String({
  format: "date",
  description: "A date in the building's time zone, such as 2026-01-31.",
});

export const Reason = text(300);

export const IbanEnding = nullable(
  Type.String({
    description: "The last four characters of the IBAN, or null if there is no IBAN.",
  }),
);
