/**
 * Implements the versioning of event schemas. A payload is validated against the schema of the `version` that its event
 * names. It is then converted version by version, so that handlers see only the current version. If this fails, the
 * message becomes a dead letter.
 */
import { describeError } from "../util/errors/report.ts";
import type { EventDef, Version } from "./contract.ts";
import { compileValidator } from "./schema/schema.ts";

export function createPayloadReader(
  type: string,
  definition: EventDef,
): (version: Version, payload: unknown) => PayloadResult {
  const validators = new Map(
    Object.entries(definition.versions).map(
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
      return { ok: true, payload: upcast(definition, version, value) };
    } catch (error) {
      const message = `${type} ${version} can't be converted: ${describeError(error)}`;
      return { ok: false, code: "CONTRACT_VIOLATED", message };
    }
  };
}

export type PayloadResult =
  | { ok: true; payload: unknown }
  | { ok: false; code: "UNKNOWN_VERSION" | "CONTRACT_VIOLATED"; message: string };

/** Converts a payload to the current version, by applying the `upcast` function of each older version in turn. */
function upcast(definition: EventDef, fromVersion: Version, payload: unknown): unknown {
  let version = fromVersion;
  let value = payload;
  while (version !== definition.current) {
    value = definition.versions[version]?.upcast?.(value as never);
    version = `v${Number(version.slice(1)) + 1}`;
  }
  return value;
}
