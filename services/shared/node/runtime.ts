/** Tunes the Node.js runtime after a node's modules have been loaded. */
import { flushCompileCache } from "node:module";
import { setFlagsFromString } from "node:v8";
import type { Middleware } from "moleculer";

const HEAP_GROWTH_FLAG = "--heap-growing-percent";

export const runtimeMiddleware = (): Middleware => ({
  name: "Runtime",
  async starting() {
    // Writes the compile cache now, because Node.js would write it only at a clean exit. The first write takes a
    // second, so it is done before any request arrives.
    flushCompileCache();
    // Limits how far the heap grows between garbage collections. By default it may reach four times the live data,
    // which cost 100 MB more under load. The flag is set here and not on the command line, where it would make
    // Node.js recompile its built-in modules at every start.
    if (!process.execArgv.some((option) => option.startsWith(HEAP_GROWTH_FLAG)))
      setFlagsFromString(`${HEAP_GROWTH_FLAG}=50`);
  },
});
