import { lazy, requirePackage } from "#shared/flow/lazy";

const builder = lazy(() => requirePackage<typeof import("xmlbuilder2")>("xmlbuilder2"));

/**
 * Escapes every ampersand twice, so that it is escaped once in the output. This is needed because xmlbuilder2 first
 * decodes the entities in a string, and then leaves anything that still looks like an entity unescaped.
 */
function escapeAmpersands(value: unknown): unknown {
  if (typeof value === "string") return value.replaceAll("&", "&amp;amp;");
  if (Array.isArray(value)) return value.map(escapeAmpersands);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, part]) => [name, escapeAmpersands(part)]),
  );
}

/**
 * Returns an indented XML document.
 * @param root the root element in the object notation of xmlbuilder2
 */
export const buildXml = (root: Record<string, unknown>): string =>
  builder()
    .create({ version: "1.0", encoding: "UTF-8" }, escapeAmpersands(root) as typeof root)
    .end({ prettyPrint: true });
