/** Schema pieces shared by all contracts. */
import Type, { type TProperties, type TStringOptions } from "typebox";
import { Id, nullable, Time } from "#backbone/contracts";
import { action, type RestDef } from "./contract.ts";
import { MAX_EMAIL } from "./formats/email.ts";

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

/** Single-line text, such as names and titles. */
export const line = (maxLength: number) =>
  Type.String({
    minLength: 1,
    maxLength,
    format: "line",
    description:
      "A single line of text. It must contain visible characters; control characters and characters that change the writing direction are refused. Stored trimmed and in NFC.",
  });

export const PostalAddress = Type.String({
  minLength: 1,
  maxLength: 300,
  format: "postal-address",
  examples: ["12 Linden Street\n10969 Berlin"],
  description:
    "In lines, as on an envelope. A single line is divided at its commas when it is printed.",
});

export const Email = Type.String({
  format: "email",
  maxLength: MAX_EMAIL,
  description:
    "Compared in lower case. International domains are stored in their ASCII form (xn--).",
});
export const TimeZone = Type.String({
  minLength: 2,
  maxLength: 60,
  format: "time-zone",
  description: "IANA name, e.g. Europe/Berlin.",
});

/** Text with a pattern. `errorMessage` follows the field's name in the error that the client gets. */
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
/** A VAT number, or the number assigned by the tax office. */
export const TaxId = line(30);

/**
 * The name of a person, unit or building, as its owner reports it to the services that store copies (services/shared/directory).
 */
export const NameSchema = Type.Object({
  id: Id,
  name: nullable(
    Type.String({ description: "null: the person has deleted the account." }),
  ),
  version: Type.Integer({ description: "Version of the named object." }),
});

/** The name of somebody who may have left. */
export const PersonName = Type.String({
  description: "For people who have left: `Former resident`, in the reader's language.",
});

/** Fields that every resource has. */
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
/** Names the document that an event is about: `tx.publish("ticket.merged", payload, aggregateOf(ticket))`. */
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

/** Parameters of an action on one resource. */
export const byId = { id: Id };
/** Every service that stores personal data has the internal action `exportPerson`, from which iam builds the export. */
export const exportPerson = <R extends TProperties>(result: R) =>
  action({
    summary: "Everything stored about a person",
    access: "internal",
    params: { userId: Id },
    result: Type.Object(result),
  });
export const command = (path: string) => ({ method: "POST", path }) as const;
/** The route that creates something. `location` is the path of the new resource, filled from the result. */
export const creation = (
  path: string,
  location: string,
  more: Partial<RestDef> = {},
): RestDef => ({ method: "POST", path, status: 201, location, ...more });

export const ReasonText = nullable(
  Type.String({
    description:
      "`reason` for display: in the reader's language, if the system has given it.",
  }),
);
