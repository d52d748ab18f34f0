import { exec } from "preact-iso/router";
import type { View } from "./feature.ts";

export interface Match {
  view: View;
  params: Readonly<Record<string, string>>;
}

/** Returns the first view whose URL pattern matches the path, with the path's parameters. */
export function matchView(views: readonly View[], path: string): Match | undefined {
  for (const view of views) {
    const result = exec(path, `/app${view.path}`);
    if (result) return { view, params: result.params };
  }
  return undefined;
}
