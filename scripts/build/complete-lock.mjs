/**
 * Run `node scripts/build/complete-lock.mjs` after each change of dependencies. It adds the optional packages for other
 * platforms to package-lock.json. npm leaves them out if the registry mirror lacks them, and `npm ci` then rejects the
 * file ("Missing ... from lock file"). The added entries have no integrity hash, and are installed only on their own
 * platform.
 */
import { readFileSync, writeFileSync } from "node:fs";

const file = new URL("../../package-lock.json", import.meta.url);
const lock = JSON.parse(readFileSync(file, "utf8"));
const systems = ["android", "darwin", "freebsd", "linux", "openharmony", "win32"];
const processors = [
  "arm64",
  "arm",
  "ia32",
  "loong64",
  "ppc64",
  "riscv64",
  "s390x",
  "x64",
];

let addedCount = 0;
for (const entry of Object.values(lock.packages)) {
  for (const [name, version] of Object.entries(entry.optionalDependencies ?? {})) {
    const path = `node_modules/${name}`;
    const os = systems.find(
      (system) => name.includes(`-${system}`) || name.includes(`/${system}`),
    );
    if (lock.packages[path] || !os) continue;
    const cpu = processors.find((processor) => name.includes(`-${processor}`));
    const libc = name.includes("musl") ? { libc: ["musl"] } : {};
    lock.packages[path] = {
      version,
      ...(entry.dev && { dev: true }),
      optional: true,
      os: [os],
      ...(cpu && { cpu: [cpu] }),
      ...libc,
    };
    addedCount++;
  }
}
const sortedEntries = Object.entries(lock.packages).sort(([a], [b]) =>
  a < b ? -1 : a > b ? 1 : 0,
);
lock.packages = Object.fromEntries(sortedEntries);
writeFileSync(file, `${JSON.stringify(lock, null, 2)}\n`);
console.log(`package-lock.json: ${addedCount} packages of other platforms added.`);
