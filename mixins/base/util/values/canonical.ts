/**
 * Serialises a value as JSON with sorted keys, so that equal values give equal strings. Keys for which `skip` returns
 * true are omitted at every level.
 */
export function canonicalJson(
  value: unknown,
  skip: (key: string) => boolean = () => false,
): string {
  const serialize = (node: unknown): string => {
    if (Array.isArray(node)) return `[${node.map(serialize).join(",")}]`;
    if (typeof node !== "object" || node === null) return JSON.stringify(node) ?? "null";
    const entries = Object.entries(node)
      .filter(([key, item]) => item !== undefined && !skip(key))
      .sort(([a], [b]) => (a < b ? -1 : 1));
    return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${serialize(item)}`).join(",")}}`;
  };
  return serialize(value);
}
