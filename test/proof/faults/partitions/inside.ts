/**
 * Runs one scenario inside the network namespace that `runIsolated` has created. The arguments are the scenario's name,
 * the folder for data and logs, and the run conditions as JSON.
 */
import { loadScenarios } from "../lib/catalog.ts";
import { runScenario } from "../lib/run-scenario.ts";
import type { Scenario } from "../lib/scenario.ts";
import type { FaultServers } from "../lib/servers.ts";

process.on("disconnect", () => process.exit(1));

const [name, dataDir, conditions = "{}"] = process.argv.slice(2);
const scenario = (await loadScenarios()).find(
  (candidate) => candidate.name === name,
) as Scenario;
// Only `dataDir` is set, because the shared MongoDB and RabbitMQ can't be reached from this network namespace.
const servers = { dataDir } as FaultServers;
const result = await runScenario(scenario, servers, JSON.parse(conditions));
process.send?.(result, () => process.exit(0));
