/** The optional services that are not installed. The gateway lists them in a meta tag of the page. */
const omittedServices =
  document
    .querySelector<HTMLMetaElement>("meta[name=omitted-services]")
    ?.content.split(",") ?? [];

export const installed = {
  ai: !omittedServices.includes("ai"),
  billing: !omittedServices.includes("billing"),
  marketplace: !omittedServices.includes("marketplace"),
} as const;
