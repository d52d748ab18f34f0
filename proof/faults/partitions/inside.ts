/** The process that `runIsolated` starts. Arguments: the scenario's name, the folder for data and logs, and the conditions. */
import { loadScenarios } from "../lib/catalog.ts";
import { runScenario } from "../lib/run-scenario.ts";
import type { Scenario } from "../lib/scenario.ts";
import type { FaultServers } from "../lib/servers.ts";

process.on("disconnect", () => process.exit(1));

const [name, dataDir, conditions = "{}"] = process.argv.slice(2);
const scenario = (await loadScenarios()).find((one) => one.name === name) as Scenario;
// The run's own servers are out of reach here.
const servers = { dataDir } as FaultServers;
const result = await runScenario(scenario, servers, JSON.parse(conditions));
process.send?.(result, () => process.exit(0));
