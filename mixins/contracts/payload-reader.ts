/**
 * The rule of schema versioning. Every event names its `version`. Its payload is validated with the schema of that version, and
 * then converted step by step, so that handlers get only the current one. A message that fails here becomes a dead letter.
 */
import { describeError } from "../util/errors/report.ts";
import type { EventDef, Version } from "./contract.ts";
import { compileValidator } from "./schema/schema.ts";

export function createPayloadReader(
  type: string,
  def: EventDef,
): (version: Version, payload: unknown) => Reading {
  const validators = new Map(
    Object.entries(def.versions).map(
      ([version, { schema }]) => [version, compileValidator(schema)] as const,
    ),
  );
  return (version, payload) => {
    const validate = validators.get(version);
    if (!validate)
      return {
        ok: false,
        code: "UNKNOWN_VERSION",
        message: `${type} has no version ${version}.`,
      };
    const { value, errors } = validate(payload);
    if (errors.length > 0) {
      const violations = errors.map(({ path, message }) => `${path || "/"} ${message}`);
      return {
        ok: false,
        code: "CONTRACT_VIOLATED",
        message: `${type} ${version}: ${violations.join("; ")}`,
      };
    }
    try {
      return { ok: true, payload: upcast(def, version, value) };
    } catch (error) {
      const message = `${type} ${version} can't be converted: ${describeError(error)}`;
      return { ok: false, code: "CONTRACT_VIOLATED", message };
    }
  };
}

export type Reading =
  | { ok: true; payload: unknown }
  | { ok: false; code: "UNKNOWN_VERSION" | "CONTRACT_VIOLATED"; message: string };

/** Each older version declares the function that converts its payload to the next one. */
function upcast(def: EventDef, from: Version, payload: unknown): unknown {
  let version = from;
  let value = payload;
  while (version !== def.current) {
    value = def.versions[version]?.upcast?.(value as never);
    version = `v${Number(version.slice(1)) + 1}`;
  }
  return value;
}
