/**
 * `npm run manual` builds the manual's website in .data/site/dist/html, and serves it. `npm run manual:build` only builds it,
 * and then prints "1 passed, 0 failed", as a test command would.
 * The option `--base` sets the path under which the site is served, such as /residents/. The default is /.
 */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { ROOT } from "../../cli/installation/folders.ts";
import { withLock } from "../../cli/system/lock.mjs";
import { run, StartError, say } from "../../cli/terminal/say.ts";
import { execute } from "../testing/programs.ts";
import { printSummary } from "../testing/results.ts";
import { findDeadLinks } from "./dead-links.ts";
import { buildNavigation } from "./navigation.ts";
import { collectSources } from "./pages.ts";

/** The site is built in a copy of `vitepress/`, so that its packages stay out of the source folders. */
const SITE = join(ROOT, ".data", "site");
const DIST = join(SITE, "dist");
const HTML = join(DIST, "html");

run(async () => {
  const { values } = parseArgs({
    options: {
      base: { type: "string", default: "/" },
      serve: { type: "boolean", default: false },
    },
  });
  const base = join("/", values.base, "/");
  await withLock(
    join(ROOT, ".data", "manual.lock"),
    async () => {
      cpSync(join(import.meta.dirname, "vitepress"), SITE, { recursive: true });
      await installPackages();
      await buildSite(base);
    },
    (holder) => say(`waiting for the build by process ${holder}`),
  );
  if (values.serve) await serveSite(base);
  else printSummary([{ passed: 1, failures: [] }]);
});

/** Runs a command of the site's packages, such as `vitepress`, on the project's Node. */
const runTool = (name: string, ...args: string[]): Promise<number> =>
  execute(
    process.execPath,
    [join("node_modules/.bin", name), ...args],
    process.env,
    SITE,
  );

/** Installs the site's packages, unless they were installed from the present lock file. */
async function installPackages(): Promise<void> {
  const lock = readFileSync(join(SITE, "package-lock.json"), "utf8");
  const stamp = join(SITE, "node_modules", ".residents-stamp");
  if (existsSync(stamp) && readFileSync(stamp, "utf8") === lock) return;
  say("the site's packages: npm ci");
  const flags = "--include=dev --ignore-scripts --no-audit --no-fund --loglevel=error";
  if ((await execute("npm", ["ci", ...flags.split(" ")], process.env, SITE)) !== 0)
    throw new StartError(
      "npm ci failed in .data/site, see above",
      "check that the npm registry is reachable, then try again",
    );
  writeFileSync(stamp, lock);
}

async function buildSite(base: string): Promise<void> {
  const sources = collectSources(ROOT);
  rmSync(DIST, { recursive: true, force: true });
  for (const [file, content] of sources) {
    const path = join(DIST, "pages", file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, content);
  }
  writeFileSync(join(DIST, "navigation.json"), JSON.stringify(buildNavigation(sources)));
  if ((await runTool("vitepress", "build", "--base", base)) !== 0)
    throw new StartError(
      "The site could not be built, see above",
      "correct the page that is named there, in docs/ and not its copy in .data/site/dist/pages. A placeholder such as <id> must stand in backticks",
    );
  const deadLinks = findDeadLinks(HTML, base);
  if (deadLinks.length > 0)
    throw new StartError(
      `The site has dead links:\n  ${deadLinks.join("\n  ")}\nTheir files or headings don't exist`,
      "correct each link in the Markdown page of that name",
    );
  say("built: .data/site/dist/html");
}

/**
 * Serves the built site on port 4173, or on the next free port. It uses Vite's server, because the server of VitePress
 * can't be restricted to 127.0.0.1.
 */
async function serveSite(base: string): Promise<void> {
  const options = ["--outDir", HTML, "--base", base, "--host", "127.0.0.1"];
  if ((await runTool("vite", "preview", ...options)) !== 0)
    throw new StartError(
      "The site could not be served, see above",
      "serve the folder .data/site/dist/html with any web server",
    );
}
