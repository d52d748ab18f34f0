/**
 * Reads the tenant that a dead letter belongs to. The option `tenantField` names the payload's field with the tenant's
 * id, and the dead letter stores that id under the same name.
 */
import type { Registry } from "../base/contracts/registry.ts";
import { getField } from "../base/util/values/get-field.ts";
import { formatId } from "../base/util/values/ids.ts";

/**
 * An object to spread into a dead letter, such as `{ shopId: "17" }`. It is empty if the option `tenantField` is not
 * set.
 */
export type Tenant = Readonly<Record<string, string | null>>;

/**
 * Returns the tenant's field of an event's payload or of a dead letter. Its value is null if `source` names no tenant.
 */
export function readTenant(
  source: unknown,
  { tenantField }: Pick<Registry, "tenantField">,
): Tenant {
  if (tenantField === undefined) return {};
  const value = getField(source, tenantField);
  return { [tenantField]: formatId(value) ?? null };
}
