import { setTimeout as delay } from "node:timers/promises";
import pLimit from "p-limit";
import type { World } from "#harness/cluster";
import { readRssMb } from "#harness/figures";
import { EventStreamClient } from "#harness/listener";
import { MAX_STREAMS_PER_USER } from "../../../services/gateway/streams/limits.ts";
import type { Bench, Figures } from "./lib/bench.ts";
import { startMeasuredNode } from "./lib/node.ts";
import { getFigure } from "./lib/summary.ts";
import { openWorld } from "./lib/world.ts";

const STREAM_COUNT = 5_000;
const KEEP_OPEN_MS = 15_000;

export const streams: Bench = {
  id: "streams",
  title: `${STREAM_COUNT.toLocaleString("en")} open event streams on one node with every service`,
  units: { rss: "MB", "rss before": "MB" },
  maxRounds: 3,
  warmUp: false,
  goals: [
    {
      name: "RSS of the node, MB",
      value: (round) => getFigure(round, "streams", "rss"),
      atMost: 300,
    },
  ],
  async open() {
    const world = await openWorld();
    const tokens = await signUp(world, STREAM_COUNT / MAX_STREAMS_PER_USER);
    return {
      variants: [{ name: "streams", measure: () => measureOpenStreams(world, tokens) }],
      close: world.dispose,
    };
  },
};

/** Creates `count` users, and returns their access tokens. */
async function signUp(world: World, count: number): Promise<string[]> {
  const { rest, ready, stop } = await startMeasuredNode(world);
  await ready();
  const admin = await rest.admin();
  const people = await pLimit(10).map(Array(count).keys(), (n) =>
    rest.newPerson(admin, `Lisa${n}`),
  );
  await stop();
  return people.map(({ token }) => token);
}

/**
 * Opens the event streams, and returns the node's memory use before and after that. Each round starts a new node,
 * because a process doesn't give back the memory of earlier rounds.
 */
async function measureOpenStreams(
  world: World,
  tokens: readonly string[],
): Promise<Figures> {
  const { rest, ready, stop, pid } = await startMeasuredNode(world);
  await ready();
  const before = readRssMb(pid);
  const listeners: EventStreamClient[] = [];
  for (const token of tokens) {
    const userListeners = Array.from({ length: MAX_STREAMS_PER_USER }, () =>
      EventStreamClient.open(rest, token),
    );
    listeners.push(...(await Promise.all(userListeners)));
  }
  await delay(KEEP_OPEN_MS);
  const rss = readRssMb(pid);
  if (listeners.some(({ isEnded }) => isEnded)) throw new Error("A stream has ended.");
  for (const listener of listeners) listener.close();
  await stop();
  return { rss, "rss before": before };
}
