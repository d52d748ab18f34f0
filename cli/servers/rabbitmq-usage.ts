/** Reads the state of the private RabbitMQ's queues, and who uses it. */
import { MongoClient } from "mongodb";
import { earlier, HOUR_MS } from "#backbone/basics";
import { PARKED_QUEUE, readReleases } from "#backbone/operations";
import { loadMongoTlsFiles } from "#backbone/support";
import { teamCollection } from "../../services/ops/teams/team.ts";
import { findPauses } from "../installation/find-pauses.ts";
import type { Inventory, Usage } from "./rabbitmq-damage.ts";
import { fetchManagement, type RabbitNodeSpec } from "./rabbitmq-node.ts";

const REQUEST_TIMEOUT_MS = 5_000;

interface Queue {
  vhost: string;
  name: string;
  durable: boolean;
  exclusive: boolean;
  messages?: number;
}

/** Returns whether every quorum queue has a leader. An older RabbitMQ, such as 3.10, lacks this check and passes. */
export const areQueuesUp = (spec: RabbitNodeSpec): Promise<boolean> =>
  fetchManagement(
    spec,
    "health/checks/quorum-queues-without-elected-leaders/all-vhosts",
    REQUEST_TIMEOUT_MS,
  ).then(
    ({ ok, status }) => ok || status === 404,
    () => false,
  );

export async function fetchInventory(spec: RabbitNodeSpec): Promise<Inventory> {
  const list = async <T>(path: string): Promise<T[]> =>
    (await fetchManagement(spec, path, REQUEST_TIMEOUT_MS)).json() as Promise<T[]>;
  const users = await list<{ name: string }>("users");
  const queues = await list<Queue>(
    "queues?columns=vhost,name,durable,exclusive,messages",
  );
  return {
    users: users.map(({ name }) => name),
    queues: queues
      .filter(
        ({ vhost, durable, exclusive }) =>
          vhost !== "transporter" && durable && !exclusive,
      )
      .filter(({ name, messages }) => name !== PARKED_QUEUE || messages)
      .map(({ vhost, name }) => ({ vhost, name })),
  };
}

/** A pause counts even if it has ended since shortly before `diskFullAt`, because its events may still be queued. */
export async function loadUsage(
  mongoUrl: string,
  prefix: string,
  diskFullAt: Date,
): Promise<Pick<Usage, "services" | "teams" | "pauses">> {
  await using client = new MongoClient(mongoUrl, {
    serverSelectionTimeoutMS: REQUEST_TIMEOUT_MS,
    socketTimeoutMS: REQUEST_TIMEOUT_MS,
    ...loadMongoTlsFiles(mongoUrl),
  });
  const releases = await readReleases(client.db(`${prefix}_relay`));
  const teams = teamCollection(client.db(`${prefix}_ops`));
  return {
    services: releases.map(({ service }) => service),
    teams: await teams.distinct("_id", { isActive: true }),
    pauses: await findPauses({ client, prefix }, earlier(diskFullAt, HOUR_MS)),
  };
}
