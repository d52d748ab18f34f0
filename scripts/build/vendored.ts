/**
 * Copies the needed files of some packages into `dist/node_modules`, so that users don't install these packages. The
 * whole of onnxruntime-web would take 148 MB, and installing swagger-ui-dist would run a script that reports the
 * installation to a third party.
 */
import { cpSync, globSync } from "node:fs";
import { join } from "node:path";

export const VENDORED: Readonly<Record<string, readonly string[]>> = {
  "onnxruntime-web": ["dist/ort.node.min.mjs", "dist/ort-wasm-simd-threaded.{mjs,wasm}"],
  "onnxruntime-common": ["dist/esm/*.{js,json}"],
  "swagger-ui-dist": ["swagger-ui.css", "swagger-ui-bundle.js{,.LICENSE.txt}"],
};

/** Copies the files that `VENDORED` lists from the checkout's `node_modules` into the build's `node_modules`. */
export function copyVendored(sourceDir: string, outDir: string): void {
  for (const [name, patterns] of Object.entries(VENDORED)) {
    const cwd = join(sourceDir, "node_modules", name);
    for (const pattern of ["package.json", ...patterns]) {
      const files = globSync(pattern, { cwd });
      if (files.length === 0) throw new Error(`${name} has no ${pattern}.`);
      for (const file of files)
        cpSync(join(cwd, file), join(outDir, "node_modules", name, file));
    }
  }
}
