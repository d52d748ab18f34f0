/**
 * The services that this installation runs without, separated by commas. The gateway writes them into the page's HTML.
 */
const omittedServices = document
  .querySelector("meta[name=omitted-services]")
  ?.getAttribute("content");

export const hasBilling = !omittedServices?.split(",").includes("billing");
