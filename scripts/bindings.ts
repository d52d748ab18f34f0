/**
 * Lists bindings and queues in RabbitMQ left by earlier versions; with `--remove` it deletes the bindings. An operator
 * must decide this, because only they know that no old node is running. A node that removed unknown bindings itself
 * would take events away from nodes of other versions.
 *
 *   npm run bindings                    lists what the contracts of this version do not contain
 *   npm run bindings -- --remove        after the last node of the earlier version has stopped
 *   RABBITMQ_ROOT_URL, EVENTS_VHOST     management API with login; default: the server of `npm start`
 */
import { join } from "node:path";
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
import { commandLine } from "./lib/command-line.ts";
import { WORK_DIR } from "./lib/folders.ts";
import { readRunFile } from "./lib/run-file.ts";
import { run, StartError, say } from "./lib/say.ts";

interface Management {
  api: string;
  vhost: string;
  authorization: string;
}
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
  const management = managementOf(process.env);
  const { vhost } = management;
  const found = (await ask(
    management,
    "GET",
    `exchanges/${vhost}/${EVENTS_EXCHANGE}/bindings/source`,
  )) as Binding[];
  const bindings = found.filter(({ destination_type }) => destination_type === "queue");
  const queues = (await ask(
    management,
    "GET",
    `queues/${vhost}?columns=name,arguments,consumers`,
  )) as FoundQueue[];
  const stale = staleIn(
    { queues, bindings: bindings.map(specOf) },
    topologyOf(createRegistry(contracts)),
  );
  for (const queue of stale.queues)
    say(
      `${queue}: this version's services do not consume it; delete it with its .dlq and .retry.* once it is empty`,
    );
  for (const { queue, pattern } of stale.bindings) {
    const binding = bindings.find(
      (one) => one.destination === queue && one.routing_key === pattern,
    ) as Binding;
    if (values.remove) await unbind(management, binding);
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

function unbind(
  { vhost, ...management }: Management,
  { destination, properties_key }: Binding,
): Promise<unknown> {
  const path = `bindings/${vhost}/e/${EVENTS_EXCHANGE}/q/${encodeURIComponent(destination)}/${encodeURIComponent(properties_key)}`;
  return ask({ vhost, ...management }, "DELETE", path);
}

function managementOf(env: NodeJS.ProcessEnv): Management {
  const running = readRunFile(env.DATA_DIR ?? join(WORK_DIR, ".data"));
  const { RABBITMQ_ROOT_URL, EVENTS_VHOST } = env;
  const address = RABBITMQ_ROOT_URL ?? running?.managementUrl;
  if (!address)
    throw new StartError(
      "no RabbitMQ is known",
      `set RABBITMQ_ROOT_URL, or run \`${commandLine("start")}\``,
    );
  const login = new URL(RABBITMQ_ROOT_URL ?? running?.amqpUrl ?? address);
  const vhost =
    EVENTS_VHOST ??
    (RABBITMQ_ROOT_URL ? "events" : decodeURIComponent(login.pathname.slice(1)));
  const text = `${decodeURIComponent(login.username)}:${decodeURIComponent(login.password)}`;
  return {
    api: `${new URL(address).origin}/api`,
    vhost: encodeURIComponent(vhost),
    authorization: `Basic ${Buffer.from(text).toString("base64")}`,
  };
}

async function ask(
  { api, authorization }: Management,
  method: string,
  path: string,
): Promise<unknown> {
  const answer = await fetch(`${api}/${path}`, { method, headers: { authorization } });
  const text = await answer.text();
  if (!answer.ok)
    throw new StartError(
      `RabbitMQ refused ${method} ${path}: ${answer.status} ${text}`,
      "RABBITMQ_ROOT_URL needs the login of an administrator, and EVENTS_VHOST a vhost that is there",
    );
  return text ? JSON.parse(text) : undefined;
}
