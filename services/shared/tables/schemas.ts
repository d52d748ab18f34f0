/**
 * The schemas that the contract of a spreadsheet import needs: the request body, the options, and the report in the
 * response.
 */
import Type, { type Static, type TObject } from "typebox";
import { Country, nullable, oneOf } from "../fields.ts";
import { TABLE_LIMITS } from "./limits.ts";

const stringOption = (maxLength: number, description: string, example: string) =>
  Type.Optional(
    Type.String({
      minLength: 1,
      maxLength,
      format: "line",
      description,
      examples: [example],
    }),
  );

/** The options that say how to read a table. They are query parameters. */
export const tableOptions = {
  columns: stringOption(
    1_000,
    "Which column of the file is which, by heading or letter. `ignore:` leaves one out. The others are recognised by their headings.",
    "unit:Objekt,name:C,ignore:Notiz",
  ),
  headerLine: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: TABLE_LIMITS.headLines,
      description:
        "The line with the headings; 0 if there is none. Default: it is looked for.",
    }),
  ),
  sheet: stringOption(
    100,
    "The sheet of a workbook, if several have the required columns.",
    "Owners",
  ),
  encoding: stringOption(
    40,
    "Of a CSV file that is not in Unicode. Default: the charset of the Content-Type, or it is detected.",
    "windows-1252",
  ),
  country: Type.Optional(Country),
  decimalMark: Type.Optional(oneOf("comma", "point")),
  dateOrder: Type.Optional(oneOf("dmy", "mdy")),
};
type Options = Static<TObject<typeof tableOptions>>;
export type TableOptions = { [K in keyof Options]?: Options[K] | undefined };

/**
 * Returns the schemas of the two parameters that can carry the uploaded file. The gateway puts UTF-8 text into `csv`,
 * and any other content into `file`, in base64.
 */
export const buildFileParams = (maxBytes: number) => ({
  csv: Type.Optional(Type.String({ maxLength: maxBytes })),
  file: Type.Optional(Type.String({ maxLength: Math.ceil(maxBytes / 3) * 4 })),
});

export const buildTableBody = (maxBytes: number) =>
  ({
    types: [
      "text/csv",
      "application/csv",
      "application/vnd.ms-excel",
      "text/tab-separated-values",
      "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
    ],
    field: "csv",
    maxBytes,
    form: true,
    otherBytes: { field: "file", charset: "encoding" },
  }) as const;

const code = Type.Optional(
  Type.String({
    description:
      "The reason as a constant. Decide and translate by it, not by the sentence.",
    examples: ["DATE_AMBIGUOUS"],
  }),
);
const values = Type.Optional(
  Type.Record(Type.String(), Type.Unknown(), {
    description: "What a translation of the code needs.",
  }),
);

export const RejectedSchema = Type.Array(
  Type.Object({ path: Type.String(), message: Type.String(), code, values }),
);

const TableReportSchema = Type.Object(
  {
    format: oneOf("csv", "xlsx"),
    encoding: nullable(Type.String()),
    sheet: nullable(Type.String()),
    country: nullable(
      Type.String({
        description: "By whose conventions numbers, dates and phone numbers were read.",
      }),
    ),
    headerLine: Type.Integer(),
    columns: Type.Array(
      Type.Object({
        column: Type.String({ description: "Its letter." }),
        heading: Type.String(),
        readAs: nullable(Type.String()),
        reason: nullable(Type.String({ description: "Why it was left out." })),
        code,
        samples: Type.Optional(
          Type.Array(Type.String(), {
            description: "Its first values. They are not stored.",
          }),
        ),
      }),
    ),
  },
  { description: "How the file was read. Absent for JSON." },
);
export type TableReport = Static<typeof TableReportSchema>;

const LeftOutSchema = Type.Object({
  path: Type.String(),
  reason: Type.String(),
  code,
  values,
});
export type LeftOut = Static<typeof LeftOutSchema>;

/** The fields that every import's response has: how the file was read, and what was skipped. */
export const tableResult = {
  table: Type.Optional(TableReportSchema),
  leftOut: Type.Array(LeftOutSchema, {
    description: `The first ${TABLE_LIMITS.maxTold} sheets, lines and cells that are no errors, but were not imported.`,
  }),
  leftOutCount: Type.Integer(),
};
