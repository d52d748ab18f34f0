/** The console's files for the browser. The build copies `pages` beside its entries, with lit-html in it. */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { extname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";

const TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
};

export interface ConsoleFile {
  readonly path: string;
  readonly type: string;
}

/** By their names in URLs. @param folders those of an application, whose files are added or take precedence */
export function listConsoleFiles(...folders: URL[]): Map<string, ConsoleFile> {
  const files = new Map<string, ConsoleFile>();
  const add = (name: string, path: string): void => {
    const type = TYPES[extname(name)];
    if (type) files.set(name.replaceAll(sep, "/"), { path, type });
  };
  for (const url of [new URL("./pages/", import.meta.url), ...folders]) {
    const folder = fileURLToPath(url);
    for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }))
      add(name, join(folder, name));
  }
  if (!files.has("lit-html.js")) {
    const forNode = createRequire(import.meta.url).resolve("lit-html");
    add("lit-html.js", join(forNode, "..", "..", "lit-html.js"));
  }
  return files;
}
