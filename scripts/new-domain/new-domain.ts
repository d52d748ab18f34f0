/**
 * `npm run new:domain -- parcels [parcel]`: creates a working domain by copying scripts/new-domain/template with the new
 * names, and registers it in services/contracts.ts, the tests that cover all domains, the page of errors and the
 * deployment files.
 */
import { execFileSync } from "node:child_process";
import { ROOT } from "../../cli/installation/folders.ts";
import { run } from "../../cli/terminal/say.ts";
import { addDomain, describeNextSteps } from "./create-domain.ts";

run(async () => {
  const [plural = "", singular = plural.replace(/s$/, "")] = process.argv.slice(2);
  const changedPaths = addDomain(ROOT, { plural, singular });
  execFileSync("node_modules/.bin/biome", ["check", "--write", ...changedPaths], {
    cwd: ROOT,
    stdio: "pipe",
  });
  console.log(describeNextSteps({ plural, singular }));
});
