/**
 * `npm run client` builds the TypeScript client in clients/typescript. Its types are generated from the OpenAPI
 * document, and are not committed because they only repeat the services' contracts. With `--types`, only the types are
 * generated, which the portal needs.
 */
import { spawnSync } from "node:child_process";
import { existsSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { ROOT } from "../../cli/installation/folders.ts";
import { withLock } from "../../cli/system/lock.mjs";
import { contracts } from "../../services/contracts.ts";
import { buildOpenApiDocument } from "../../services/gateway/reference/openapi.ts";

const CLIENT_DIR = new URL("../../clients/typescript/", import.meta.url);

function npm(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync("npm", args, {
    cwd: fileURLToPath(CLIENT_DIR),
    encoding: "utf8",
  });
  if (status === 0) return;
  console.error(
    `${stdout}${stderr}\n✗ npm ${args.join(" ")} failed in clients/typescript.`,
  );
  process.exit(1);
}

const onlyTypes = process.argv.includes("--types");
// The lock is needed because the type check and a test may run this script at the same time.
await withLock(
  join(ROOT, ".data", "client.lock"),
  () => {
    writeFileSync(
      new URL("openapi.json", CLIENT_DIR),
      JSON.stringify(buildOpenApiDocument(contracts)),
    );
    if (!existsSync(new URL("node_modules/", CLIENT_DIR)))
      npm("ci", "--no-audit", "--no-fund");
    npm("run", "types");
    // The generated file replaces the old one with an atomic rename, because a compiler may be reading it.
    renameSync(new URL("schema.new", CLIENT_DIR), new URL("src/schema.ts", CLIENT_DIR));
    if (!onlyTypes) npm("exec", "tsc");
  },
  () => {},
);
if (!onlyTypes) console.log("Built: clients/typescript/dist");
