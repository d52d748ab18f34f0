/** Describes how a table's payments were read, so that later imports know whether their keys can be compared. */
import type { TableReport } from "#shared/tables/schemas";

const KEY_COLUMNS = ["day", "name", "payer", "payee", "iban", "text"];

/**
 * Marks the layouts of release 2.0.0 and later. Transfers of earlier releases have less of a payment's text from the
 * same columns, and so have other keys. Nodes of 1.9.0 see another layout here, and reject an overlapping file.
 */
export const LAYOUT_PREFIX = "v2 ";

export const describeLayout = ({ columns }: TableReport): string =>
  LAYOUT_PREFIX +
  columns
    .filter(({ readAs }) => KEY_COLUMNS.includes(readAs ?? ""))
    .map(({ readAs, heading, column }) => `${readAs}:${heading.toLowerCase() || column}`)
    .sort()
    .join();

/** The condition for the field `layout` of the statements that a release before 2.0.0 has read from a table. */
export const EARLIER_LAYOUT = { $exists: true, $not: new RegExp(`^${LAYOUT_PREFIX}`) };
