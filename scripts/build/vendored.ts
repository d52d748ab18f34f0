/**
 * Packages of which the build brings only the files that run, in `dist/node_modules`. Installed whole, onnxruntime-web
 * would take 148 MB, and swagger-ui-dist would run a script that reports the installation to a third party.
 */
import { cpSync, globSync } from "node:fs";
import { join } from "node:path";

export const VENDORED: Readonly<Record<string, readonly string[]>> = {
  "onnxruntime-web": ["dist/ort.node.min.mjs", "dist/ort-wasm-simd-threaded.{mjs,wasm}"],
  "onnxruntime-common": ["dist/esm/*.{js,json}"],
  "swagger-ui-dist": ["swagger-ui.css", "swagger-ui-bundle.js{,.LICENSE.txt}"],
};

/** @param from the checkout @param to its build */
export function copyVendored(from: string, to: string): void {
  for (const [name, patterns] of Object.entries(VENDORED)) {
    const cwd = join(from, "node_modules", name);
    for (const pattern of ["package.json", ...patterns]) {
      const files = globSync(pattern, { cwd });
      if (files.length === 0) throw new Error(`${name} has no ${pattern}.`);
      for (const file of files)
        cpSync(join(cwd, file), join(to, "node_modules", name, file));
    }
  }
}
