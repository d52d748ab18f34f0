/**
 * Generates the TypeScript types for the keys and placeholders of the translated texts, from the English file
 * `en.json`.
 */
import { findPlaceholders, type Message, parseCatalog } from "#shared/catalog-files";

function toType(message: Message): string {
  if (typeof message === "string") return "string";
  const values = [...findPlaceholders(message)].map(([name, type]) => `${name}: ${type}`);
  return `(values: { ${values.join("; ")} }) => string`;
}

export const declareMessages = (folder: string): string =>
  [
    "// Generated from en.json by `npm run messages`.",
    "export type Messages = {",
    ...Object.entries(parseCatalog(folder, "en")).flatMap(([section, messages]) => [
      `  ${JSON.stringify(section)}: {`,
      ...Object.entries(messages).map(
        ([key, message]) => `    ${JSON.stringify(key)}: ${toType(message)};`,
      ),
      "  };",
    ]),
    "};\n",
  ].join("\n");
