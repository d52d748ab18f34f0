import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";

/** Reruns this process's command line with the Node binary at `node` and its `flags`, and exits with that child's exit code. */
export async function restart(node, flags) {
  if (!existsSync(node))
    throw new Error(`The tests need ${node}; remedy: run \`node scripts/setup.mjs\`.`);
  const child = spawn(node, [...flags, ...process.argv.slice(1)], { stdio: "inherit" });
  for (const signal of ["SIGINT", "SIGTERM"])
    process.on(signal, () => child.kill(signal));
  const [code] = await once(child, "exit");
  process.exit(code ?? 1);
}
