/** Which optional services the installation has. The gateway writes the others into the page. */
const omitted =
  document
    .querySelector<HTMLMetaElement>("meta[name=omitted-services]")
    ?.content.split(",") ?? [];

export const installed = {
  ai: !omitted.includes("ai"),
  billing: !omitted.includes("billing"),
  marketplace: !omitted.includes("marketplace"),
} as const;
