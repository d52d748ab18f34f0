/**
 * `npm run client`: builds the TypeScript client in clients/typescript with types generated from the OpenAPI document.
 * The generated types are not committed, because they repeat the contracts. `--types` generates only them, for the portal.
 */
import { spawnSync } from "node:child_process";
import { existsSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../../cli/installation/folders.ts";
import { withLock } from "../../cli/system/lock.mjs";
import { contracts } from "../../services/contracts.ts";
import { openApi } from "../../services/gateway/reference/openapi.ts";

const CLIENT = new URL("../../clients/typescript/", import.meta.url);

function npm(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync("npm", args, {
    cwd: fileURLToPath(CLIENT),
    encoding: "utf8",
  });
  if (status === 0) return;
  console.error(
    `${stdout}${stderr}\n✗ npm ${args.join(" ")} failed in clients/typescript.`,
  );
  process.exit(1);
}

const onlyTypes = process.argv.includes("--types");
// The type check and a test generate at the same time.
await withLock(
  join(ROOT, ".data", "client.lock"),
  () => {
    writeFileSync(new URL("openapi.json", CLIENT), JSON.stringify(openApi(contracts)));
    if (!existsSync(new URL("node_modules/", CLIENT)))
      npm("ci", "--no-audit", "--no-fund");
    npm("run", "types");
    // In one step, because a compiler may be reading the file.
    renameSync(new URL("schema.new", CLIENT), new URL("src/schema.ts", CLIENT));
    if (!onlyTypes) npm("exec", "tsc");
  },
  () => {},
);
if (!onlyTypes) console.log("Built: clients/typescript/dist");
