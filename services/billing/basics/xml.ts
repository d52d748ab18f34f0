import { lazy, requirePackage } from "#shared/flow/lazy";

const builder = lazy(() => requirePackage<typeof import("xmlbuilder2")>("xmlbuilder2"));

/**
 * xmlbuilder2 decodes the entities in a text, and then writes whatever still looks like one unchanged. So an ampersand
 * is escaped twice to be written once.
 */
function escaped(value: unknown): unknown {
  if (typeof value === "string") return value.replaceAll("&", "&amp;amp;");
  if (Array.isArray(value)) return value.map(escaped);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, escaped(part)]),
  );
}

/** An indented XML document. @param root in the object notation of xmlbuilder2 */
export const xmlOf = (root: Record<string, unknown>): string =>
  builder()
    .create({ version: "1.0", encoding: "UTF-8" }, escaped(root) as typeof root)
    .end({ prettyPrint: true });
