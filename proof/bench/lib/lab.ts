/** The lab runs the tests' two probe domains in a separate world, with a bare channel and client. */
import amqp, { type ChannelModel, type ConfirmChannel } from "amqplib";
import type { Db } from "mongodb";
import type { Contract } from "#shared/contract";
import { retentionOf } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import { ensureBackboneIndexes } from "../../../mixins/service/indexes.ts";
import { relay } from "../../../services/relay/contract.ts";
import type { World } from "../../world/cluster.ts";
import { consumerContract, producer } from "../../world/probe-domain.ts";
import { openWorld } from "./world.ts";

export const QUEUE = "search.q";
export const probeContracts: readonly Contract[] = [
  producer,
  relay,
  consumerContract("search"),
];

export interface Lab {
  world: World;
  channel: ConfirmChannel;
  database(service: string): Db;
  /** A database that the relay does not know, with the same collections and indexes. */
  bare(name?: string): Promise<Db>;
  purge(): Promise<void>;
  close(): Promise<void>;
}

export async function openLab(overrides: Partial<Env> = {}): Promise<Lab> {
  const world = await openWorld({
    RELAY_LEASE_MS: 5_000,
    RELAY_SWEEP_MS: 30_000,
    ...overrides,
  });
  const connection: ChannelModel = await amqp.connect(world.env.AMQP_URL, {
    noDelay: true,
  });
  const channel = await connection.createConfirmChannel();
  const database = (service: string): Db =>
    world.client.db(`${world.env.DB_PREFIX}_${service}`);
  return {
    world,
    channel,
    database,
    bare: async (name = "bare") => {
      await ensureBackboneIndexes(database(name), retentionOf(world.env));
      return database(name);
    },
    purge: async () => void (await channel.purgeQueue(QUEUE)),
    close: async () => {
      await connection.close();
      await world.dispose();
    },
  };
}

/** Returns the count per second. */
export const rate = (count: number, since: number): number =>
  (count * 1000) / (performance.now() - since);
