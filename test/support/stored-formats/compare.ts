/** Compares a recorded answer with today's, field by field. Added fields and columns are no difference. */
import { parse } from "csv-parse/sync";

export interface Difference {
  /** `items[].title` */
  field: string;
  was: unknown;
  is: unknown;
}

const isObject = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);

export function differences(was: unknown, is: unknown, field = ""): Difference[] {
  if (Array.isArray(was) && Array.isArray(is))
    return was.length === is.length
      ? was.flatMap((item, index) => differences(item, is[index], `${field}[]`))
      : [{ field: `${field}.length`, was: was.length, is: is.length }];
  if (isObject(was) && isObject(is))
    return Object.entries(was).flatMap(([name, value]) =>
      differences(value, is[name], field ? `${field}.${name}` : name),
    );
  return was === is ? [] : [{ field, was, is }];
}

/** Takes CSV apart by the names of its columns, other text by its lines, and an event's consumers by their services. */
export function fieldsOf(route: string, body: unknown): unknown {
  if (
    route === "/ops/events/{eventId}" &&
    isObject(body) &&
    Array.isArray(body.consumers)
  ) {
    const byService = body.consumers.map((one) => [one.service, one]);
    return { ...body, consumers: Object.fromEntries(byService) };
  }
  if (typeof body !== "string") return body;
  return /(\.csv|\/export)$/.test(route)
    ? { rows: parse(body, { columns: true, bom: true }) }
    : { lines: body.split(/\r?\n/) };
}
