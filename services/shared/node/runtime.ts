/** What a node tells Node.js once its modules are loaded. */
import { flushCompileCache } from "node:module";
import { setFlagsFromString } from "node:v8";
import type { Middleware } from "moleculer";
import { asMiddleware } from "#backbone/support";

const HEAP_GROWTH = "--heap-growing-percent";

export const runtimeMiddleware = (): Middleware =>
  asMiddleware({
    name: "Runtime",
    async starting() {
      // Node would write it only at a clean exit. The first time takes a second, so it comes before any request.
      flushCompileCache();
      // A heap that may grow to four times the live data took 100 MB more under load. On the command line, this option
      // would make Node compile its own modules anew at every start.
      if (!process.execArgv.some((option) => option.startsWith(HEAP_GROWTH)))
        setFlagsFromString(`${HEAP_GROWTH}=50`);
    },
  });
