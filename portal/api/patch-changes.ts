import { api, type Input, type Path } from "./api.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Compares two values deeply. A missing field counts as equal to `null`. */
function isEqual(a: unknown, b: unknown): boolean {
  if (!a || !b || typeof a !== "object" || typeof b !== "object")
    return (a ?? null) === (b ?? null);
  return Object.keys({ ...a, ...b }).every((key) =>
    isEqual((a as Fields)[key], (b as Fields)[key]),
  );
}

/**
 * Sends a PATCH request with only those fields of the body that differ from the `stored` record. Sends nothing if no
 * field differs.
 */
export async function patchChanges<P extends Path<"patch">>(
  path: P,
  { stored, ...input }: Input<"patch", P> & { stored: object },
): Promise<void> {
  const changes = Object.entries(input.body ?? {}).filter(
    ([key, value]) => value !== undefined && !isEqual(value, (stored as Fields)[key]),
  );
  if (changes.length > 0)
    await api.patch(path, { ...input, body: Object.fromEntries(changes) as never });
}
