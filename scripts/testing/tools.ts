/**
 * Installs third-party programs that some tests need, such as nginx. If a program can't be installed, its test fails
 * instead of being skipped.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { BIN_DIR } from "../../cli/installation/folders.ts";
import { condaInstall, withInstallLock } from "../../cli/servers/install.ts";
import { lastLine, runProgram, which } from "../../cli/system/processes.ts";
import { StartError, say } from "../../cli/terminal/say.ts";

const fromCondaForge = (name: string, version: string) => ({
  version,
  needs: "micromamba",
  install: (folder: string) => condaInstall(folder, `${name}=${version}`),
});

const TOOLS = {
  kustomize: fromCondaForge("kustomize", "5.8.1"),
  "docker-compose": fromCondaForge("docker-compose", "5.5.1"),
  caddy: fromCondaForge("caddy", "2.11.2"),
  nginx: fromCondaForge("nginx", "1.31.1"),
  mongosh: {
    version: "2.12.0",
    needs: "npm",
    install: (folder: string, version: string) =>
      npmInstall(folder, `mongosh@${version}`),
  },
  "stripe-mock": {
    version: "0.203.0",
    needs: "Go",
    install: (folder: string, version: string) =>
      goInstall(folder, `github.com/stripe/stripe-mock@v${version}`),
  },
};

/**
 * Returns the path of a program. If the program is not on the PATH, it is installed into `.data/bin` the first time
 * that it is needed.
 */
export async function ensureTool(name: keyof typeof TOOLS): Promise<string> {
  const { version, needs, install } = TOOLS[name];
  const folder = join(BIN_DIR, `${name}-${version}`);
  const path = join(folder, "bin", name);
  return (
    which(name) ??
    withInstallLock(BIN_DIR, async () => {
      if (existsSync(path)) return path;
      say(`${name}: installing ${version} with ${needs}`);
      const reason = await install(folder, version);
      if (reason === undefined) return path;
      throw new StartError(
        `${name} could not be installed (${reason})`,
        `put ${name} or ${needs} on the PATH`,
      );
    })
  );
}

/**
 * Installs a Go program into `folder`.
 * @returns the reason if that has failed, and otherwise undefined
 */
async function goInstall(folder: string, module: string): Promise<string | undefined> {
  const env = { ...process.env, GOBIN: join(folder, "bin"), CGO_ENABLED: "0" };
  const { code, output } = await runProgram("go", ["install", module], { env });
  return code === 0 ? undefined : lastLine(output);
}

/**
 * Installs an npm package with its commands into `folder`.
 * @returns the reason if that has failed, and otherwise undefined
 */
async function npmInstall(folder: string, name: string): Promise<string | undefined> {
  const options = ["--global", "--prefix", folder, "--ignore-scripts", "--omit=optional"];
  const { code, output } = await runProgram("npm", ["install", ...options, name]);
  return code === 0 ? undefined : lastLine(output);
}
