import type { Call } from "#backbone";

const MAX_UNITS_PER_CALL = 500;

/** Loads the names of units from the residency service, keyed by unit id. Call it outside a transaction. */
export async function loadUnitNames(
  call: Call,
  unitIds: readonly string[],
): Promise<Map<string, string>> {
  const ids = [...new Set(unitIds)];
  const names = new Map<string, string>();
  for (let offset = 0; offset < ids.length; offset += MAX_UNITS_PER_CALL) {
    const response = await call("residency.placeNames", {
      unitIds: ids.slice(offset, offset + MAX_UNITS_PER_CALL),
    });
    for (const { id, name } of response.names) names.set(id, name ?? "");
  }
  return names;
}
