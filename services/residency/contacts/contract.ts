/**
 * Declares the actions with which managers let people join a building: codes, the contact list, invitations, and the
 * import of units and people.
 */

import Type from "typebox";
import { UUID } from "#backbone/basics";
import { pageOf, pagingParams } from "#backbone/contracts";
import { action } from "#shared/contract";
import {
  byId,
  closed,
  command,
  creation,
  described,
  Email,
  Id,
  nullable,
  oneOf,
  patterned,
  Time,
} from "#shared/fields";
import { LANGUAGE_CODES } from "#shared/languages";
import {
  buildFileParams,
  buildTableBody,
  RejectedSchema,
  tableOptions,
  tableResult,
} from "#shared/tables/schemas";
import { csvHeaders, csvParams } from "#shared/text/spreadsheet";
import { AnsweredFor } from "../leaving/contract.ts";
import {
  CodeSchema,
  ContactRowSchema,
  ContactSchema,
  Floor,
  feeDay,
  LastDay,
  MAX_SPREADSHEET_BYTES,
  PersonName,
  RelationSchema,
  Share,
  stayParams,
} from "../schemas.ts";

const PartialOption = Type.Optional(
  Type.Boolean({
    description:
      "If true, the valid rows are imported and the invalid rows are reported. Otherwise, one invalid row rejects the whole import.",
  }),
);
const Phone = patterned(
  "^\\+[1-9][0-9]{6,14}$",
  "must be an E.164 phone number, such as +4930901820",
  {
    examples: ["+4930901820"],
  },
);
const Language = Type.Optional(
  Type.String({
    minLength: 2,
    maxLength: 100,
    format: "locale",
    description: "The language of the e-mail. The default is the manager's language.",
  }),
);

const personParams = {
  email: Type.Optional(nullable(Email)),
  name: Type.Optional(nullable(PersonName)),
  phone: Type.Optional(nullable(Phone)),
  relation: Type.Optional(RelationSchema),
  ...stayParams,
};
const isSamePerson = Type.Optional(
  Type.Boolean({
    description:
      "Says what it means if a contact gets both another name and a later first day. Send true for a correction, and false if the unit was sold or has a new tenant. Such a change is rejected without it.",
  }),
);
const codeParams = {
  relation: Type.Optional(RelationSchema),
  maxUses: Type.Optional(Type.Integer({ minimum: 1, maximum: 50 })),
  expiresInDays: Type.Optional(Type.Integer({ minimum: 1, maximum: 365 })),
};

const HouseRowSchema = Type.Object(
  {
    ...Type.Partial(ContactRowSchema).properties,
    unit: Type.String({ maxLength: 200 }),
    floor: Type.Optional(Floor),
    share: Type.Optional(Share),
    area: Type.Optional(
      Type.Number({
        minimum: 0.01,
        maximum: 1_000_000,
        description: "The unit's area in square metres.",
      }),
    ),
  },
  closed,
);
const Counts = Type.Object({
  added: Type.Integer(),
  changed: Type.Integer(),
  unchanged: Type.Integer(),
});

const importOptions = {
  partial: PartialOption,
  dryRun: Type.Optional(
    Type.Boolean({
      description: "Return the changes and errors without writing anything.",
    }),
  ),
  ...tableOptions,
  isSamePerson,
  isSameUnit: Type.Optional(
    Type.Boolean({
      description:
        "The answer to `UNIT_MAY_EXIST`. Send true if those rows are about the stored units, and false if they are about new units in another staircase.",
    }),
  ),
  answers: Type.Optional(
    patterned(
      `^(${UUID}:(sold|joint|bought|left|new)(,|$))+$`,
      "must be pairs of a person's id and sold, joint, bought, left or new",
      {
        maxLength: 8_000,
        description:
          "The answers to the import's questions, as `personId:answer` pairs with commas between them. `OWNER_OMITTED` takes `sold` or `joint`, `TENANT_NOW_OWNER` takes `bought` or `left`, and `PERSON_MAY_HAVE_LEFT` takes `left` or `new`.",
        examples: ["0193a1f0-5d1c-7000-8000-000000000001:sold"],
      },
    ),
  ),
  validFrom: Type.Optional(
    feeDay(
      "The first day from which new units, changed shares and changed areas count for the fees. If omitted, the same defaults apply as when a single unit is added or changed.",
    ),
  ),
  shareFactor: Type.Optional(
    Type.Integer({
      minimum: 1,
      maximum: 100_000,
      description:
        "The factor by which the shares are multiplied, because they are stored as whole numbers. With 100, the share 85,32 is stored as 8532. The default is the power of ten that makes all shares whole.",
    }),
  ),
};
const importResult = {
  dryRun: Type.Boolean(),
  units: Counts,
  people: Counts,
  residenciesChanged: Type.Integer({
    description:
      "The number of people who have already joined, and whose relation, first day or last day the import changes.",
  }),
  areas: Type.Integer({
    description: "The number of units for which the import has an area.",
  }),
  shareFactor: Type.Integer({
    description: "The factor by which the shares were multiplied.",
  }),
  addedUnits: Type.Optional(
    Type.Array(Type.String(), {
      description: "The names of the first 100 units that the import adds.",
    }),
  ),
  addedPeople: Type.Optional(
    Type.Array(Type.Object({ unitName: Type.String(), name: Type.String() }), {
      description: "The first 100 people whom the import adds.",
    }),
  ),
  sellers: Type.Optional(
    Type.Array(
      Type.Object({ name: Type.String(), lastDay: LastDay, losesAccess: Type.Boolean() }),
      {
        description:
          "The owners who get a last day because of the answer `sold`. `losesAccess` is true if their access ends at once.",
      },
    ),
  ),
  rejected: RejectedSchema,
  warnings: Type.Optional(
    described(
      RejectedSchema,
      "The first 100 open questions of a dry run. The import itself is rejected until all are answered.",
    ),
  ),
  ...tableResult,
};
const importRoute = {
  method: "POST",
  query: Object.keys(importOptions),
  textBody: buildTableBody(MAX_SPREADSHEET_BYTES),
} as const;

export const contactActions = {
  createCode: action({
    summary: "Create a code that verifies residents of a unit. It can't be shown again",
    access: "manager",
    params: {
      id: Id,
      contactId: Type.Optional(
        described(Id, "Makes it a personal code, with which this listed person joins."),
      ),
      ...codeParams,
    },
    result: Type.Object({
      id: Id,
      unitId: Id,
      code: Type.String(),
      expiresAt: Time,
      maxUses: Type.Integer(),
    }),
    rest: creation("/units/{id}/codes", "/units/{unitId}/codes/{id}", {
      shownOnce: true,
    }),
  }),
  createCodeSheet: action({
    summary:
      "Create new codes for the units of a building, or for listed people, as a PDF: one page each, with a QR code",
    access: "manager",
    params: {
      id: Id,
      unitIds: Type.Optional(Type.Array(Id, { minItems: 1, maxItems: 500 })),
      contactIds: Type.Optional(
        Type.Array(Id, {
          minItems: 1,
          maxItems: 500,
          description:
            "Prints personal codes for these listed people, addressed by name, instead of codes for units.",
        }),
      ),
      language: Type.Optional(oneOf(...LANGUAGE_CODES)),
      ...codeParams,
    },
    result: Type.Unknown(),
    rest: {
      method: "POST",
      path: "/buildings/{id}/code-sheet",
      download: true,
      shownOnce: true,
      perMinute: 6,
    },
  }),
  listCodes: action({
    summary: "List the codes of a unit, without the codes themselves",
    access: "manager",
    params: { id: Id, ...pagingParams },
    result: pageOf(CodeSchema),
    rest: { method: "GET", path: "/units/{id}/codes" },
  }),
  revokeCode: action({
    summary: "Revoke a code",
    access: "manager",
    worksWhenRetired: true,
    params: { id: Id, codeId: Id },
    rest: { method: "DELETE", path: "/units/{id}/codes/{codeId}", status: 204 },
  }),
  importHouse: action({
    summary:
      "Import units and people of a building, as JSON, CSV or .xlsx with the columns unit, floor, share, area, staircase, name, email, phone, relation, from, to. Rows add or change data; nothing is deleted",
    access: "manager",
    params: {
      id: Id,
      ...importOptions,
      rows: Type.Optional(Type.Array(HouseRowSchema, { minItems: 1, maxItems: 1_000 })),
      ...buildFileParams(MAX_SPREADSHEET_BYTES),
    },
    result: Type.Object(importResult),
    rest: { ...importRoute, path: "/buildings/{id}/import", perMinute: 20 },
  }),
  exportHouse: action({
    summary:
      "Export the units and people of a building as a spreadsheet (CSV), which can be edited and imported again",
    access: "manager",
    params: { id: Id, ...csvParams },
    result: Type.Object({ csv: Type.String() }),
    rest: {
      method: "GET",
      path: "/buildings/{id}/people.csv",
      headers: csvHeaders,
      file: { type: "text/csv", field: "csv", name: "people.csv" },
      perMinute: 10,
    },
  }),
  importContacts: action({
    summary:
      "Add people to the contact list, so that their claims are verified by their e-mail address. JSON, or CSV or .xlsx with the columns email and unit and those of the import",
    access: "manager",
    params: {
      id: Id,
      ...importOptions,
      contacts: Type.Optional(
        Type.Array(ContactRowSchema, { minItems: 1, maxItems: 1_000 }),
      ),
      ...buildFileParams(MAX_SPREADSHEET_BYTES),
    },
    result: Type.Object({ imported: Type.Integer(), ...importResult }),
    rest: { ...importRoute, path: "/buildings/{id}/contacts", perMinute: 10 },
  }),
  listContacts: action({
    summary: "List the people on a building's contact list",
    access: "manager",
    params: {
      id: Id,
      q: Type.Optional(
        Type.String({
          minLength: 1,
          maxLength: 80,
          format: "line",
          description: "A part of the person's name or e-mail address.",
        }),
      ),
      unitId: Type.Optional(Id),
      claimed: Type.Optional(
        Type.Boolean({
          description:
            "If true, only people who have joined with a user account are listed. If false, only the others are listed.",
        }),
      ),
      ...pagingParams,
    },
    result: pageOf(ContactSchema),
    rest: { method: "GET", path: "/buildings/{id}/contacts" },
  }),
  createContact: action({
    summary: "Add a person to the contact list of a unit, and optionally invite them",
    access: "manager",
    params: {
      id: Id,
      ...personParams,
      invite: Type.Optional(
        Type.Boolean({ description: "Send an invitation to the e-mail address." }),
      ),
      locale: Language,
      continues: Type.Optional(
        described(
          Id,
          "To enter a person from the unit's `lostPayers` again, send the `residencyId` from that list. The person then keeps their relation and their payer account.",
        ),
      ),
    },
    result: ContactSchema,
    rest: creation("/units/{id}/contacts", "/contacts/{id}", { perMinute: 60 }),
  }),
  getContact: action({
    summary: "Show a person on the contact list",
    access: "manager",
    params: byId,
    result: ContactSchema,
    rest: { method: "GET", path: "/contacts/{id}" },
  }),
  updateContact: action({
    summary:
      "Change a person on the contact list. A new e-mail address invalidates the invitation sent to the old one",
    access: "manager",
    params: { id: Id, ...personParams, isSamePerson, answeredFor: AnsweredFor },
    result: ContactSchema,
    rest: { method: "PATCH", path: "/contacts/{id}" },
  }),
  deleteContact: action({
    summary:
      "Remove a person and their invitation from the contact list. Residents who have moved in are not affected",
    access: "manager",
    worksWhenRetired: true,
    params: {
      ...byId,
      erase: Type.Optional(
        Type.Boolean({
          description:
            "Keep no name, e-mail address or phone number by which an import recognises a person who has a last day.",
        }),
      ),
    },
    rest: { method: "DELETE", path: "/contacts/{id}", status: 204 },
  }),
  mergeContact: action({
    summary:
      "Merge a second entry of the same person into this contact, which keeps its name, relation and days. No balance changes",
    access: "manager",
    params: {
      id: Id,
      otherId: described(
        Id,
        "The id of a residency or another contact of the same unit.",
      ),
    },
    result: ContactSchema,
    rest: command("/contacts/{id}/merge"),
  }),
  inviteContact: action({
    summary:
      "Invite a person on the contact list by e-mail, or repeat the invitation, at most once a day",
    access: "manager",
    params: { id: Id, locale: Language },
    result: ContactSchema,
    rest: { ...command("/contacts/{id}/invite"), perMinute: 60 },
  }),
  inviteAll: action({
    summary:
      "Invite everybody on the contact list who has an e-mail address and has not joined, 1,000 at a time",
    access: "manager",
    params: {
      id: Id,
      again: Type.Optional(
        Type.Boolean({
          description:
            "If true, people who were last invited more than a day ago are invited again.",
        }),
      ),
      locale: Language,
    },
    result: Type.Object({
      invited: Type.Integer(),
      left: Type.Integer({
        description:
          "The number of people who are still to be invited. If it is above 0, repeat the request.",
      }),
    }),
    rest: { ...command("/buildings/{id}/invitations"), perMinute: 10 },
  }),
};
