import { exec } from "preact-iso/router";
import type { View } from "./feature.ts";

/** The first view whose pattern fits the address. */
export function match(
  views: readonly View[],
  path: string,
): { view: View; params: object } | undefined {
  for (const view of views) {
    const found = exec(path, `/app${view.path}`);
    if (found) return { view, params: found.params };
  }
  return undefined;
}
