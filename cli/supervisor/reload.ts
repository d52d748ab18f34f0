/** What `npm run dev` does when a file is saved. */
import { ROOT } from "../installation/folders.ts";
import { runToEnd } from "../system/processes.ts";
import { say, seconds, warn } from "../terminal/say.ts";
import { watchFolders } from "./watch-folders.ts";

type Part = "nodes" | "portal" | "settings";

/** Builds, packages, documentation, and the swap and backup files of editors. */
const IGNORED = /\/(built|dist|node_modules)(\/|$)|\/[.#]|(~|\.md)$/;

/** The part of the running product that a file or folder belongs to. */
export function findPart(path: string): Part | undefined {
  if (IGNORED.test(path)) return undefined;
  if (/^(portal|clients)(\/|$)/.test(path)) return "portal";
  if (/^(services|mixins|moleculer\.config\.ts)(\/|$)/.test(path)) return "nodes";
  return path === ".env" ? "settings" : undefined;
}

interface Product {
  restartNodes: () => Promise<void>;
  waitUntilReady: () => Promise<unknown>;
}

/** @returns a function that stops it */
export function reloadOnSave({
  restartNodes,
  waitUntilReady,
}: Product): () => Promise<void> {
  let lastRestart = 0;
  const reloads: Record<Part, (path: string) => Promise<void>> = {
    async nodes(path) {
      say(`${path} changed: restarting`);
      const since = performance.now();
      lastRestart = since;
      await restartNodes();
      // Not awaited: code with a mistake never becomes ready, and the save that mends it must not wait.
      waitUntilReady().then(
        () => since === lastRestart && say(`ready again, ${seconds(since)}`),
        (error: Error) => since === lastRestart && warn(error.message),
      );
    },
    async portal(path) {
      say(`${path} changed: building the portal`);
      // In a process of its own, because the released package has no bundler.
      const { output } = await runToEnd("npm", ["run", "--silent", "portal"], {
        cwd: ROOT,
      });
      console.log(output.trimEnd());
    },
    async settings(path) {
      warn(`${path} changed: start \`npm run dev\` again to use it`);
    },
  };
  return watchFolders(ROOT, {
    includes: (path) => findPart(path) !== undefined,
    async onChange(paths) {
      for (const [part, reload] of Object.entries(reloads)) {
        const path = paths.findLast((one) => findPart(one) === part);
        if (path) await reload(path).catch((error: Error) => warn(error.message));
      }
    },
  });
}
