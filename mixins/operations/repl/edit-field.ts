/** `dlq edit <id> --field`: changes one field of a dead letter's payload. */
import type { Answer } from "../../dead-letters/action-schemas.ts";
import { partOf } from "../../util/values/part-of.ts";
import {
  type Arguments,
  type Ask,
  type Output,
  stringOption,
  UsageError,
} from "./command.ts";
import { shownLetter } from "./dlq-views.ts";

/** Text stays text, also if it looks like a number. */
function readValue(args: Arguments, field: string, old: unknown): unknown {
  const [text, json] = [stringOption(args, "value"), stringOption(args, "jsonValue")];
  if ((text === undefined) === (json === undefined))
    throw new UsageError("--field needs either --value or --json-value.");
  if (json === undefined && typeof (old ?? "") !== "string")
    throw new UsageError(`${field} is no text, so it needs --json-value.`);
  try {
    return text ?? JSON.parse(String(json));
  } catch {
    throw new UsageError(`--json-value must be JSON, such as 3 or true, not ${json}.`);
  }
}

export async function editField(ask: Ask, id: string, args: Arguments): Promise<Output> {
  const field = String(stringOption(args, "field"));
  const { payload, version }: Answer<"show"> = await ask("showDeadLetter", { id });
  const path = field.split(".");
  const name = String(path.pop());
  const parent = path.reduce<unknown>(
    (outer, key) => (Object.hasOwn(Object(outer), key) ? partOf(outer, key) : undefined),
    payload,
  );
  const isPlace = !Array.isArray(parent) || Object.keys(parent).includes(name);
  if (!parent || typeof parent !== "object" || !isPlace || !name)
    throw new UsageError(
      `The payload has no place for ${field}; see \`dlq show ${id}\`.`,
    );
  const old = Object.hasOwn(parent, name) ? partOf(parent, name) : undefined;
  const value = readValue(args, field, old);
  Object.defineProperty(parent, name, { value, enumerable: true });
  // The version protects what somebody else has changed since the read.
  const data = await ask("editDeadLetter", { id, payload }, { ifMatch: version });
  const change = `${field} was ${JSON.stringify(old) ?? "missing"}, and is ${JSON.stringify(value)} now.`;
  return { data, text: `${change}\n\n${shownLetter(data)}` };
}
