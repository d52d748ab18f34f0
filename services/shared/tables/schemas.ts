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
    "Assigns columns of the file to fields, as `field:column` pairs. A column is given by its heading or its letter, and `ignore:column` skips it. All other columns are recognised by their headings.",
    "unit:Objekt,name:C,ignore:Notiz",
  ),
  headerLine: Type.Optional(
    Type.Integer({
      minimum: 0,
      maximum: TABLE_LIMITS.headLines,
      description:
        "The number of the line with the headings, or 0 if the file has none. By default, the line is detected.",
    }),
  ),
  sheet: stringOption(
    100,
    "The name of the sheet to import. It is needed if several sheets of a workbook have the required columns.",
    "Owners",
  ),
  encoding: stringOption(
    40,
    "The encoding of a CSV or MT940 file. The default is the charset of the Content-Type header, or else UTF-8.",
    "windows-1252",
  ),
  country: Type.Optional(Country),
  decimalMark: Type.Optional(oneOf("comma", "point")),
  dateOrder: Type.Optional(oneOf("dmy", "mdy")),
};
type Options = Static<TObject<typeof tableOptions>>;
export type TableOptions = { [K in keyof Options]?: Options[K] | undefined };

/**
 * Returns the schemas of the two parameters that can carry the uploaded file. The gateway puts it into `file`, in
 * base64. A caller of the action may send text in `csv` instead.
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
    otherBytes: { field: "file" },
  }) as const;

const code = Type.Optional(
  Type.String({
    description:
      "A constant code for the reason. Use it for decisions and translations, because the English sentence may change.",
    examples: ["DATE_AMBIGUOUS"],
  }),
);
const values = Type.Optional(
  Type.Record(Type.String(), Type.Unknown(), {
    description: "The values for the placeholders in a translation of the code.",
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
        description:
          "The country whose conventions were used to read numbers, dates and phone numbers.",
      }),
    ),
    headerLine: Type.Integer(),
    columns: Type.Array(
      Type.Object({
        column: Type.String({ description: "The column's letter, such as A." }),
        heading: Type.String(),
        readAs: nullable(Type.String()),
        reason: nullable(
          Type.String({
            description:
              "The reason why the column was not read, or null if it was read.",
          }),
        ),
        code,
        samples: Type.Optional(
          Type.Array(Type.String(), {
            description: "Up to three of the column's first values. They are not stored.",
          }),
        ),
      }),
    ),
  },
  {
    description:
      "Describes how the file was read. It is absent if the request was sent as JSON.",
  },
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
