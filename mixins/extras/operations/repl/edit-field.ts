/** Implements `dlq edit <id> --field`, which changes one field of a dead letter's payload. */

import { getField } from "../../../base/util/values/get-field.ts";
import type { DeadLetterResult } from "../../../dead-letters/action-schemas.ts";
import {
  type Arguments,
  type Ask,
  type Output,
  stringOption,
  UsageError,
} from "./command.ts";
import { formatDeadLetter } from "./dlq-views.ts";

/**
 * Returns the field's new value. `--value` always gives a string, even if it looks like a number, and `--json-value`
 * gives any JSON value.
 */
function readValue(args: Arguments, field: string, oldValue: unknown): unknown {
  const [text, json] = [stringOption(args, "value"), stringOption(args, "jsonValue")];
  if ((text === undefined) === (json === undefined))
    throw new UsageError("--field needs either --value or --json-value.");
  if (json === undefined && typeof (oldValue ?? "") !== "string")
    throw new UsageError(`${field} is no text, so it needs --json-value.`);
  try {
    return text ?? JSON.parse(String(json));
  } catch {
    throw new UsageError(`--json-value must be JSON, such as 3 or true, not ${json}.`);
  }
}

export async function editField(ask: Ask, id: string, args: Arguments): Promise<Output> {
  const field = String(stringOption(args, "field"));
  const { payload, version }: DeadLetterResult<"show"> = await ask("showDeadLetter", {
    id,
  });
  const path = field.split(".");
  const name = String(path.pop());
  const parent = path.reduce<unknown>(
    (object, key) =>
      Object.hasOwn(Object(object), key) ? getField(object, key) : undefined,
    payload,
  );
  const isValidKey = !Array.isArray(parent) || Object.keys(parent).includes(name);
  if (!parent || typeof parent !== "object" || !isValidKey || !name)
    throw new UsageError(
      `The payload has no place for ${field}; see \`dlq show ${id}\`.`,
    );
  const oldValue = Object.hasOwn(parent, name) ? getField(parent, name) : undefined;
  const value = readValue(args, field, oldValue);
  Object.defineProperty(parent, name, { value, enumerable: true });
  // Send the version that was read, so that the edit is rejected if somebody else has changed the dead letter in the
  // meantime.
  const data = await ask("editDeadLetter", { id, payload }, { ifMatch: version });
  const change = `${field} was ${JSON.stringify(oldValue) ?? "missing"}, and is ${JSON.stringify(value)} now.`;
  return { data, text: `${change}\n\n${formatDeadLetter(data)}` };
}
