/**
 * Inserts each mutant (a deliberate bug) into a temporary copy of the repository, and runs the scenario or test file
 * that must then fail.
 */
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
import { ROOT } from "#harness/root";
import { onInterrupt } from "../../../../cli/terminal/interrupt.ts";
import { type Mutant, mutants, mutatedFiles } from "./mutants.ts";
import type { MutantResult } from "./report.ts";
import type { Result } from "./scenario.ts";
import { type FaultServers, startFaultServers } from "./servers.ts";

/** Runs the mutants with these names one after another, or all mutants if `names` is empty. */
export async function runMutants(
  names: readonly string[],
  onResult: (result: MutantResult) => void,
): Promise<MutantResult[]> {
  const results: MutantResult[] = [];
  let interrupted = false;
  onInterrupt(async () => {
    interrupted = true;
    const { child, folder, servers } = activeResources;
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
    // After an interruption, this loop waits for ever, because the interrupt handler cleans up and exits the process.
    if (interrupted) return new Promise(() => {});
    results.push(result);
    onResult(result);
  }
  return results;
}

/** The process, folder and servers of the current mutant, which the interrupt handler must clean up. */
const activeResources: { child?: ChildProcess; folder?: string; servers?: FaultServers } =
  {};

async function runMutant(mutant: Mutant): Promise<MutantResult> {
  const { name, what, noticedBy } = mutant;
  const folder = mkdtempSync(join(tmpdir(), "residents-mutant-"));
  activeResources.folder = folder;
  try {
    copyRepository(folder);
    const read = (file: string): string => readFileSync(join(folder, file), "utf8");
    for (const [file, source] of mutatedFiles(mutant, read))
      writeFileSync(join(folder, file), source);
    if ("test" in noticedBy)
      return { name, what, ...(await runTestIn(folder, noticedBy.test)) };
    const result = await runScenarioIn(folder, noticedBy.scenario);
    return {
      name,
      what,
      caughtBy: result.passed ? null : `${result.row} ${result.name}`,
      how: describeDetection(result),
    };
  } catch (error) {
    return { name, what, caughtBy: null, how: messageOfError(error) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Copies all files that Git doesn't ignore into `folder`, and symlinks `node_modules` and the server programs. */
function copyRepository(folder: string): void {
  const fileList = execFileSync(
    "git",
    ["ls-files", "-z", "--cached", "--others", "--exclude-standard"],
    { cwd: ROOT },
  );
  for (const file of fileList.toString().split("\0").filter(Boolean)) {
    if (!existsSync(join(ROOT, file))) continue;
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    cpSync(join(ROOT, file), join(folder, file));
  }
  symlinkSync(join(ROOT, "node_modules"), join(folder, "node_modules"));
  mkdirSync(join(folder, ".data"));
  if (existsSync(join(ROOT, ".data", "bin")))
    symlinkSync(join(ROOT, ".data", "bin"), join(folder, ".data", "bin"));
}

async function runScenarioIn(folder: string, scenario: string): Promise<Result> {
  const [result] = await runProgramIn<Result[]>(
    folder,
    ["test/proof/faults/run.ts", scenario, "--alone", "--no-report"],
    "--out",
  );
  if (!result) throw new Error(`The scenario ${scenario} did not run.`);
  return result;
}

/** The parts of Jest's JSON output that are used here. */
interface JestOutput {
  testResults: {
    message: string;
    assertionResults: { status: string; title: string; failureMessages: string[] }[];
  }[];
}

/**
 * Runs a test file in the copy with the inserted bug, on dedicated servers. Only a failed test counts as catching the
 * bug, and a file that fails to load does not.
 */
async function runTestIn(
  folder: string,
  test: string,
): Promise<Pick<MutantResult, "caughtBy" | "how">> {
  const servers = await startFaultServers();
  activeResources.servers = servers;
  try {
    const jest = ["node_modules/jest/bin/jest.js", "--json", "-i", test];
    const { testResults } = await runProgramIn<JestOutput>(folder, jest, "--outputFile");
    const [file] = testResults;
    const failedTest = file?.assertionResults.find(({ status }) => status === "failed");
    if (failedTest)
      return {
        caughtBy: test,
        how: `${failedTest.title}: ${cleanMessage(failedTest.failureMessages[0])}`,
      };
    return { caughtBy: null, how: cleanMessage(file?.message) || "nothing was noticed" };
  } finally {
    delete activeResources.servers;
    await servers.stop();
  }
}

/** Returns the start of a failure message on one line, without its stack trace and colour codes. */
const cleanMessage = (message = ""): string =>
  stripVTControlCharacters(message)
    .split(/\n\s+at /, 1)[0]
    ?.replace(/\s+/g, " ")
    .slice(0, 300) ?? "";

/**
 * Runs a Node program in `folder`, and returns the JSON results that it writes to a file.
 * @param outputOption the program's option that names that file, such as `--out`
 */
function runProgramIn<T>(
  folder: string,
  command: readonly string[],
  outputOption: string,
): Promise<T> {
  const file = join(folder, "result.json");
  const args = [
    "--disable-warning=ExperimentalWarning",
    ...command,
    `${outputOption}=${file}`,
  ];
  const child = spawn(process.execPath, args, {
    cwd: folder,
    stdio: ["ignore", "ignore", "pipe"],
  });
  activeResources.child = child;
  let stderr = "";
  child.stderr.on("data", (chunk: Buffer) => {
    stderr += chunk.toString();
  });
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", () => {
      if (existsSync(file)) resolve(JSON.parse(readFileSync(file, "utf8")) as T);
      else reject(new Error(`${command.join(" ")} did not run: ${stderr.slice(-500)}`));
    });
  });
}

/** Describes how a scenario caught the inserted bug, by the checker's first finding or else by the scenario's error. */
function describeDetection({ verdict, error }: Result): string {
  const [firstFinding] = verdict?.findings ?? [];
  if (verdict && firstFinding) {
    const { lost, doubled, phantom, pending, broken } = verdict;
    const totals = `lost ${lost}, doubled ${doubled}, phantom ${phantom}, pending ${pending}, otherwise broken ${broken}`;
    return `${totals}; first: ${firstFinding.invariant} ${firstFinding.kind}, ${firstFinding.text}`;
  }
  return error ?? "nothing was noticed";
}
