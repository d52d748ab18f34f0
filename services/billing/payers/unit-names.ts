import type { Call } from "#backbone";

const NAMES_AT_ONCE = 500;

/** By id. Call it outside a transaction. */
export async function loadUnitNames(
  call: Call,
  unitIds: readonly string[],
): Promise<Map<string, string>> {
  const ids = [...new Set(unitIds)];
  const names = new Map<string, string>();
  for (let at = 0; at < ids.length; at += NAMES_AT_ONCE) {
    const answer = await call("residency.placeNames", {
      unitIds: ids.slice(at, at + NAMES_AT_ONCE),
    });
    for (const { id, name } of answer.names) names.set(id, name ?? "");
  }
  return names;
}
