/**
 * Lists bindings and queues in RabbitMQ left by earlier versions; with `--remove` it deletes the bindings. An operator
 * must decide this, because only they know that no old node is running. A node that removed unknown bindings itself
 * would take events away from nodes of other versions.
 *
 *   npm run bindings                    lists what the contracts of this version do not contain
 *   npm run bindings -- --remove        after the last node of the earlier version has stopped
 *   RABBITMQ_ROOT_URL, EVENTS_VHOST     management API with login; default: the server of `npm start`
 */
import { resolve } from "node:path";
import { parseArgs } from "node:util";
import {
  type BindingSpec,
  EVENTS_EXCHANGE,
  type FoundQueue,
  staleIn,
  topologyOf,
} from "#backbone/operations";
import { createRegistry } from "#shared/domain/registry";
import { contracts } from "../services/contracts.ts";
import { readEnv } from "../services/settings.ts";
import { commandLine } from "./lib/command-line.ts";
import { WORK_DIR } from "./lib/folders.ts";
import { intoEnvironment } from "./lib/load-settings.ts";
import { readRunFile } from "./lib/run-file.ts";
import { run, StartError, say } from "./lib/say.ts";
import { type Management, managementOf } from "./lib/teams/management.ts";

interface Binding {
  destination: string;
  destination_type: string;
  routing_key: string;
  properties_key: string;
}

run(async () => {
  const { values } = parseArgs({
    options: { remove: { type: "boolean", default: false } },
  });
  const api = reach();
  const { vhost } = api;
  const source = ["exchanges", vhost, EVENTS_EXCHANGE, "bindings", "source"];
  const found = await api.get<Binding[]>(source);
  const queues = await api.get<FoundQueue[]>(["queues", vhost]);
  if (!found || !queues)
    throw new StartError(
      `the vhost ${vhost} has no exchange ${EVENTS_EXCHANGE}`,
      "set EVENTS_VHOST to the vhost of AMQP_URL",
    );
  const bindings = found.filter(({ destination_type }) => destination_type === "queue");
  const stale = staleIn(
    { queues, bindings: bindings.map(specOf) },
    topologyOf(createRegistry(contracts)),
  );
  for (const queue of stale.queues)
    say(
      `${queue}: this version's services do not consume it; delete it with its .dlq and .retry.* once it is empty`,
    );
  for (const { queue, pattern } of stale.bindings) {
    const { properties_key: key } = bindings.find(
      (one) => one.destination === queue && one.routing_key === pattern,
    ) as Binding;
    if (values.remove)
      await api.delete(["bindings", vhost, "e", EVENTS_EXCHANGE, "q", queue, key]);
    say(
      `${queue} <- ${pattern}: ${values.remove ? "removed" : "not in the contracts of this version"}`,
    );
  }
  if (stale.bindings.length === 0)
    say("every binding is in the contracts of this version");
  else if (!values.remove)
    say(
      `to remove them, once no node of an earlier version runs: ${commandLine("bindings", "--remove")}`,
    );
});

const specOf = ({ destination, routing_key }: Binding): BindingSpec => ({
  queue: destination,
  pattern: routing_key,
});

function reach(): Management {
  intoEnvironment(WORK_DIR, ["RABBITMQ_ROOT_URL", "EVENTS_VHOST", "DATA_DIR"]);
  const { RABBITMQ_ROOT_URL, DATA_DIR } = process.env;
  const dataDir = resolve(WORK_DIR, readEnv({ DATA_DIR }).DATA_DIR);
  const own = RABBITMQ_ROOT_URL ? undefined : readRunFile(dataDir)?.amqpUrl;
  return managementOf(process.env, dataDir, URL.parse(own ?? ""));
}
