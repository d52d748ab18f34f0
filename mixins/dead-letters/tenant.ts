/** The tenant of a dead letter. It is stored and shown under the name that it has in payloads: the option `tenantField`. */
import type { Registry } from "../contracts/registry.ts";
import { formatId } from "../util/values/ids.ts";
import { partOf } from "../util/values/part-of.ts";

/** One field, to be spread into a letter; none without the option. */
export type Tenant = Readonly<Record<string, string | null>>;

/** @param source a payload or a letter */
export function tenantOf(
  source: unknown,
  { tenantField }: Pick<Registry, "tenantField">,
): Tenant {
  if (tenantField === undefined) return {};
  const value = partOf(source, tenantField);
  return { [tenantField]: formatId(value) ?? null };
}
