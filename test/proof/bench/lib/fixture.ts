/**
 * The fixture of the library's benchmarks: an isolated test environment with a plain RabbitMQ channel and MongoDB
 * client, and the contracts of a test producer and a test consumer.
 */
import amqp, { type ChannelModel, type ConfirmChannel } from "amqplib";
import type { Db } from "mongodb";
import type { World } from "#harness/cluster";
import { defineConsumerContract, producerContract } from "#harness/probe-domain";
import type { Contract } from "#shared/contract";
import { getRetentionSettings } from "#shared/node/backbone";
import type { Env } from "#shared/settings/env";
import { ensureBackboneIndexes } from "../../../../mixins/service/indexes.ts";
import { relay } from "../../../../services/relay/contract.ts";
import { openWorld } from "./world.ts";

export const QUEUE = "search.q";
export const probeContracts: readonly Contract[] = [
  producerContract,
  relay,
  defineConsumerContract("search"),
];

export interface Fixture {
  world: World;
  channel: ConfirmChannel;
  database(service: string): Db;
  /**
   * Creates the library's collections and indexes in the named database, and returns the database. The default is a
   * database that the relay doesn't know.
   */
  prepareDatabase(name?: string): Promise<Db>;
  purgeQueue(): Promise<void>;
  close(): Promise<void>;
}

export async function openFixture(overrides: Partial<Env> = {}): Promise<Fixture> {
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
    prepareDatabase: async (name = "bare") => {
      await ensureBackboneIndexes(database(name), getRetentionSettings(world.env));
      return database(name);
    },
    purgeQueue: async () => void (await channel.purgeQueue(QUEUE)),
    close: async () => {
      await connection.close();
      await world.dispose();
    },
  };
}

/** Returns `count` divided by the seconds since `startedAt`, which is a value of `performance.now()`. */
export const computeRate = (count: number, startedAt: number): number =>
  (count * 1000) / (performance.now() - startedAt);
