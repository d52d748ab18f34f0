/** Makes the usual ways to call moleculer-runner work, or say what to use instead. */
import type { Middleware, ServiceBroker } from "moleculer";
import { getField } from "#backbone/basics";

export const runnerMiddleware = (): Middleware => ({
  name: "Runner",
  created(broker: ServiceBroker) {
    // The REPL is loaded only on demand, because most nodes never open it.
    const openRepl = async (): Promise<void> =>
      (await import("../repl/open.ts")).openRepl(broker, "residents $");
    Object.assign(broker, { repl: openRepl });
    if (!broker.options.hotReload) return;
    // Moleculer would report a reload, and go on running the old code.
    Object.assign(broker.options, { hotReload: null });
    broker.logger.warn(
      "--hot is ignored, because Moleculer can't reload ES modules; remedy: use npm run dev, or npm run service for one service. Both restart when you save a file.",
    );
  },
  async started(broker: ServiceBroker) {
    // The runner of `npm run repl` is given no services on purpose.
    const paths = getField(broker.runner, "servicePaths") as string[] | undefined;
    const namesServices = paths && (paths.length > 0 || process.env.SERVICEDIR);
    if (namesServices && !broker.backbone.declarations.hasServices)
      broker.logger.warn(
        "No service was loaded, because moleculer-runner searches a folder only for JavaScript files; remedy: name a file, such as services/tickets/tickets.service.ts, or use npm run service.",
      );
  },
});
