/** The gateway writes into the page which services the installation does not have. */
const omitted = document
  .querySelector("meta[name=omitted-services]")
  ?.getAttribute("content");

export const hasBilling = !omitted?.split(",").includes("billing");
