import { exec } from "preact-iso/router";
import type { View } from "./feature.ts";

export interface Match {
  view: View;
  params: Readonly<Record<string, string>>;
}

/** The first view whose pattern fits the address. */
export function match(views: readonly View[], path: string): Match | undefined {
  for (const view of views) {
    const found = exec(path, `/app${view.path}`);
    if (found) return { view, params: found.params };
  }
  return undefined;
}
