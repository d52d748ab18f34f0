/**
 * `npm run new:domain -- parcels [parcel]`: creates a working domain by copying scripts/new-domain/template with the new
 * names, and registers it in services/contracts.ts, docker-compose.yml and the Kubernetes manifests.
 */
import { execFileSync } from "node:child_process";
import { ROOT } from "../../cli/installation/folders.ts";
import { run } from "../../cli/terminal/say.ts";
import { addDomain, describeNextSteps, getTestPath } from "./create-domain.ts";

run(async () => {
  const [plural = "", singular = plural.replace(/s$/, "")] = process.argv.slice(2);
  addDomain(ROOT, { plural, singular });
  const changedPaths = [
    `services/${plural}`,
    getTestPath({ plural }),
    "services/contracts.ts",
  ];
  execFileSync("node_modules/.bin/biome", ["check", "--write", ...changedPaths], {
    cwd: ROOT,
    stdio: "pipe",
  });
  console.log(describeNextSteps({ plural, singular }));
});
