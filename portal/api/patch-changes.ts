import { api, type Input, type Path } from "./api.ts";

type Fields = Readonly<Record<string, unknown>>;

type Body<P extends Path<"patch">> = NonNullable<Input<"patch", P>["body"]>;

/** A stored field may be `undefined` only if the route can empty it, so the compiler finds a field that it can't. */
type Changes<B, Stored> = {
  [K in keyof B]: K extends keyof Stored
    ? null extends B[K]
      ? B[K]
      : Exclude<B[K], undefined>
    : B[K];
};

/** Compares two values deeply. A missing field, `null` and an empty string count as equal. */
function isEqual(a: unknown, b: unknown): boolean {
  if (!a || !b || typeof a !== "object" || typeof b !== "object")
    return (a ?? "") === (b ?? "");
  return Object.keys({ ...a, ...b }).every((key) =>
    isEqual((a as Fields)[key], (b as Fields)[key]),
  );
}

/**
 * Sends a PATCH request with only those fields of the body that differ from the `stored` record. Sends nothing if no
 * field differs. A field whose value is `undefined` has been emptied by the user, and is sent as `null`. To keep a
 * field as it is, leave it out.
 */
export async function patchChanges<P extends Path<"patch">, Stored extends object>(
  path: P,
  {
    stored,
    body,
    ...input
  }: Omit<Input<"patch", P>, "body"> & { stored: Stored; body: Changes<Body<P>, Stored> },
): Promise<void> {
  const changes = Object.entries(body)
    .filter(([key, value]) => !isEqual(value, (stored as Fields)[key]))
    .map(([key, value]) => [key, value ?? null]);
  if (changes.length > 0)
    await api.patch(path, { ...input, body: Object.fromEntries(changes) });
}
