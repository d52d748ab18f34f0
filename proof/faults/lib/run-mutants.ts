/** Applies each mutant to a scratch copy of the repository, and runs the scenario or tests that must catch it. */
import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { messageOfError } from "#backbone/support";
import { onInterrupt } from "../../../cli/terminal/interrupt.ts";
import { ROOT } from "../../world/root.ts";
import { type Mutant, mutants, mutatedFiles } from "./mutants.ts";
import type { MutantResult } from "./report.ts";
import type { Result } from "./scenario.ts";
import { type FaultServers, startFaultServers } from "./servers.ts";

/** `names`: empty for all of them. */
export async function runMutants(
  names: readonly string[],
  onResult: (result: MutantResult) => void,
): Promise<MutantResult[]> {
  const results: MutantResult[] = [];
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    const { child, folder, servers } = current;
    if (child?.exitCode === null) {
      child.kill("SIGTERM");
      await once(child, "exit");
    }
    await servers?.stop();
    if (folder) rmSync(folder, { recursive: true, force: true });
  });
  for (const mutant of mutants.filter(
    ({ name }) => names.length === 0 || names.includes(name),
  )) {
    const result = await runMutant(mutant);
    // Start nothing more; the interrupt handler exits after deleting the folder.
    if (interrupted) return new Promise(() => {});
    results.push(result);
    onResult(result);
  }
  return results;
}

/** What an interrupted run has to clear away. */
const current: { child?: ChildProcess; folder?: string; servers?: FaultServers } = {};

async function runMutant(mutant: Mutant): Promise<MutantResult> {
  const { name, what, noticedBy } = mutant;
  const folder = mkdtempSync(join(tmpdir(), "residents-mutant-"));
  current.folder = folder;
  try {
    copyRepository(folder);
    const read = (file: string): string => readFileSync(join(folder, file), "utf8");
    for (const [file, source] of mutatedFiles(mutant, read))
      writeFileSync(join(folder, file), source);
    if ("test" in noticedBy)
      return { name, what, ...(await testThere(folder, noticedBy.test)) };
    const result = await runThere(folder, noticedBy.scenario);
    return {
      name,
      what,
      caughtBy: result.passed ? null : `${result.row} ${result.name}`,
      how: howOf(result),
    };
  } catch (error) {
    return { name, what, caughtBy: null, how: messageOfError(error) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Copies the files that git tracks or doesn't ignore, and symlinks packages and binaries. */
function copyRepository(folder: string): void {
  const list = execFileSync(
    "git",
    ["ls-files", "-z", "--cached", "--others", "--exclude-standard"],
    { cwd: ROOT },
  );
  for (const file of list.toString().split("\0").filter(Boolean)) {
    if (!existsSync(join(ROOT, file))) continue;
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    cpSync(join(ROOT, file), join(folder, file));
  }
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  mkdirSync(join(folder, ".data"));
  if (existsSync(join(ROOT, ".data", "bin")))
    symlinkSync(join(ROOT, ".data", "bin"), join(folder, ".data", "bin"));
}

async function runThere(folder: string, scenario: string): Promise<Result> {
  const [result] = await runIn<Result[]>(
    folder,
    ["proof/faults/run.ts", scenario, "--alone", "--no-report"],
    "--out",
  );
  if (!result) throw new Error(`The scenario ${scenario} did not run.`);
  return result;
}

/** Jest's JSON output. */
interface Tested {
  testResults: {
    message: string;
    assertionResults: { status: string; title: string; failureMessages: string[] }[];
  }[];
}

/** Runs a test file on dedicated servers. A file that fails to load doesn't count as catching the mutant. */
async function testThere(
  folder: string,
  test: string,
): Promise<Pick<MutantResult, "caughtBy" | "how">> {
  const servers = await startFaultServers();
  current.servers = servers;
  try {
    const jest = ["node_modules/jest/bin/jest.js", "--json", "-i", test];
    const { testResults } = await runIn<Tested>(folder, jest, "--outputFile");
    const [file] = testResults;
    const failed = file?.assertionResults.find(({ status }) => status === "failed");
    if (failed)
      return {
        caughtBy: test,
        how: `${failed.title}: ${plain(failed.failureMessages[0])}`,
      };
    return { caughtBy: null, how: plain(file?.message) || "nothing was noticed" };
  } finally {
    delete current.servers;
    await servers.stop();
  }
}

/** A failure message without its stack trace and colours. */
const plain = (message = ""): string =>
  stripVTControlCharacters(message)
    .split(/\n\s+at /, 1)[0]
    ?.replace(/\s+/g, " ")
    .slice(0, 300) ?? "";

/** @param out the option that names the file of its results */
function runIn<T>(folder: string, command: readonly string[], out: string): Promise<T> {
  const file = join(folder, "result.json");
  const args = ["--disable-warning=ExperimentalWarning", ...command, `${out}=${file}`];
  const child = spawn(process.execPath, args, {
    cwd: folder,
    stdio: ["ignore", "ignore", "pipe"],
  });
  current.child = child;
  let text = "";
  child.stderr.on("data", (chunk: Buffer) => {
    text += chunk.toString();
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", () => {
      if (existsSync(file)) resolve(JSON.parse(readFileSync(file, "utf8")) as T);
      else reject(new Error(`${command.join(" ")} did not run: ${text.slice(-500)}`));
    });
  });
}

/** How the mutant was caught: the checker's first finding, or else the scenario's error. */
function howOf({ verdict, error }: Result): string {
  const [first] = verdict?.findings ?? [];
  if (verdict && first) {
    const { lost, doubled, phantom, pending, broken } = verdict;
    const sums = `lost ${lost}, doubled ${doubled}, phantom ${phantom}, pending ${pending}, otherwise broken ${broken}`;
    return `${sums}; first: ${first.invariant} ${first.kind}, ${first.text}`;
  }
  return error ?? "nothing was noticed";
}
