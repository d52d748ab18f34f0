/** The schemas and schema helpers that the contracts of all domains share. */
import Type, { type TProperties, type TStringOptions } from "typebox";
import { Id, nullable, Time } from "#backbone/contracts";
import { action, type RestDef } from "./contract.ts";
import { MAX_EMAIL_LENGTH } from "./formats/email.ts";

export {
  closed,
  described,
  Id,
  nullable,
  oneOf,
  oneOfThese,
  reference,
  Time,
  text,
} from "#backbone/contracts";

/** Returns the schema for a single line of text, such as a name or a title. */
export const line = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    format: "line",
    description:
      "A single line of text. It must contain visible characters; control characters and characters that change the writing direction are rejected. It is stored trimmed and in Unicode form NFC.",
  });

export const PostalAddress = Type.String({
  minLength: 1,
  maxLength: 300,
  format: "postal-address",
  examples: ["12 Linden Street\n10969 Berlin"],
  description:
    "A postal address with line breaks, as on an envelope. An address without line breaks is split at its commas when it is printed.",
});

export const Email = Type.String({
  format: "email",
  maxLength: MAX_EMAIL_LENGTH,
  description:
    "An e-mail address. Addresses are compared in lower case, and international domains are stored in their ASCII form (xn--).",
});
export const TimeZone = Type.String({
  minLength: 2,
  maxLength: 60,
  format: "time-zone",
  description: "The IANA name of a time zone, such as Europe/Berlin.",
});

/**
 * Returns the schema for a string that must match a regular expression.
 * @param errorMessage the text that follows the field's name in the client's error, such as "must be a time"
 */
export const patterned = (
  pattern: string,
  errorMessage: string,
  options: TStringOptions = {},
) => Type.String({ pattern, errorMessage, ...options });

export const Country = Type.String({
  minLength: 2,
  maxLength: 2,
  format: "country",
  examples: ["DE"],
});
/** The schema of a VAT number, or of a tax number that the tax office has assigned. */
export const TaxId = line(30);

/**
 * The schema of the name of a person, unit or building. Other services keep copies of these names, and fetch a missing
 * name in this form from the service that owns the object.
 */
export const NameSchema = Type.Object({
  id: Id,
  name: nullable(
    Type.String({
      description: "The name, or null if the person has deleted their account.",
    }),
  ),
  version: Type.Integer({
    description: "The current version of the person, unit or building.",
  }),
});

/**
 * The schema of a person's name in a response. A placeholder replaces the name if the person has deleted their account.
 */
export const PersonName = Type.String({
  description:
    "The person's name. If they have deleted their account, it is `Former resident`, in the caller's language.",
});

/** The schemas of the fields that every REST resource has. */
export const resource = {
  id: Id,
  version: Type.Integer(),
  createdAt: Time,
  updatedAt: Time,
};

export interface ResourceDoc {
  _id: string;
  version: number;
  createdAt: Date;
  updatedAt: Date;
}
/**
 * Returns the id and version of the document that an event is about, in the form that `publish` expects.
 * @example tx.publish("ticket.merged", payload, aggregateOf(ticket))
 */
export const aggregateOf = ({ _id, version }: Pick<ResourceDoc, "_id" | "version">) => ({
  aggregateId: _id,
  aggregateVersion: version,
});
export const viewResource = (doc: ResourceDoc) => ({
  id: doc._id,
  version: doc.version,
  createdAt: doc.createdAt.toISOString(),
  updatedAt: doc.updatedAt.toISOString(),
});

/** The parameters of an action that needs only the id of one resource. */
export const byId = { id: Id };
/**
 * Declares the internal action `exportPerson`, which every service that stores personal data must have. The iam service
 * combines the results of these actions into a person's data export.
 */
export const exportPerson = <R extends TProperties>(result: R) =>
  action({
    summary: "Everything stored about a person",
    access: "internal",
    params: { userId: Id },
    result: Type.Object(result),
  });
export const command = (path: string) => ({ method: "POST", path }) as const;
/**
 * Declares a POST route that creates a resource and responds with 201.
 * @param location the path of the new resource, such as `/tickets/{id}`. Its placeholders are filled from the result,
 * or else from the parameters.
 */
export const creation = (
  path: string,
  location: string,
  overrides: Partial<RestDef> = {},
): RestDef => ({ method: "POST", path, status: 201, location, ...overrides });

export const ReasonText = nullable(
  Type.String({
    description:
      "The `reason` as it should be displayed. A reason that the system has given is translated into the caller's language.",
  }),
);
