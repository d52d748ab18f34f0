/**
 * Finds the files that the console serves to the browser. The library's build copies the folder `pages` next to the
 * bundled code, and adds lit-html to it.
 */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { extname, join, sep } from "node:path";
import { fileURLToPath } from "node:url";

const CONTENT_TYPES: Readonly<Record<string, string>> = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript; charset=utf-8",
  ".css": "text/css; charset=utf-8",
};

export interface ConsoleFile {
  readonly path: string;
  readonly type: string;
}

/**
 * Returns the console's files by their path in URLs.
 * @param folders an application's own folders, whose files are added or replace the library's files of the same name
 */
export function listConsoleFiles(...folders: URL[]): Map<string, ConsoleFile> {
  const files = new Map<string, ConsoleFile>();
  const add = (name: string, path: string): void => {
    const type = CONTENT_TYPES[extname(name)];
    if (type) files.set(name.replaceAll(sep, "/"), { path, type });
  };
  for (const url of [new URL("./pages/", import.meta.url), ...folders]) {
    const folder = fileURLToPath(url);
    for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }))
      add(name, join(folder, name));
  }
  if (!files.has("lit-html.js")) {
    const nodeBuildPath = createRequire(import.meta.url).resolve("lit-html");
    add("lit-html.js", join(nodeBuildPath, "..", "..", "lit-html.js"));
  }
  return files;
}
