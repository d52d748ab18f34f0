/** Machines as network namespaces. This process is the router between them, so it can drop their packets and still reach each. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import type { Machine } from "../../world/machine.ts";

/** The address of this process, as the machines see it. */
export const ROUTER = "10.77.0.1";

export interface Cut {
  /** Default: all others. */
  from?: readonly Machine[];
  /** Only the packets from and to these ports. */
  ports?: readonly number[];
  /** The machine can still send, but receives nothing. */
  isOneWay?: boolean;
}

const runAll = (lines: readonly string[], enter: readonly string[] = []): void => {
  const [file = "", ...args] = [...enter, "sh", "-ec", lines.join("\n")];
  execFileSync(file, args);
};

export class Network {
  readonly machines: readonly Machine[];

  private constructor(machines: readonly Machine[]) {
    this.machines = machines;
  }

  /** Only for the process of `isolate`, whose end removes it all. */
  static async create(count: number): Promise<Network> {
    if (process.ppid !== 1) throw new Error("The network needs namespaces of its own.");
    runAll([
      "ip link set lo up",
      `ip address add ${ROUTER}/32 dev lo`,
      "echo 1 > /proc/sys/net/ipv4/ip_forward",
    ]);
    const numbers = Array.from({ length: count }, (_, at) => at + 1);
    return new Network(await Promise.all(numbers.map(addMachine)));
  }

  /** Drops packets without a word, as a broken switch does. It replaces the previous cut. */
  cut(machine: Machine, { from = this.machines, ports, isOneWay }: Cut = {}): void {
    const peers = `{ ${from.map(({ address }) => address)} }`;
    const ways = [
      `ip saddr ${peers} ip daddr ${machine.address}`,
      ...(isOneWay ? [] : [`ip saddr ${machine.address} ip daddr ${peers}`]),
    ];
    const kinds = ports ? [`tcp sport { ${ports} }`, `tcp dport { ${ports} }`] : [""];
    this.#drop(ways.flatMap((way) => kinds.map((kind) => `${way} ${kind}`)));
  }

  heal(): void {
    this.#drop([]);
  }

  #drop(matches: readonly string[]): void {
    const input = [
      "flush ruleset",
      "add table ip router",
      "add chain ip router between { type filter hook forward priority 0; }",
      ...matches.map((match) => `add rule ip router between ${match} drop`),
    ].join("\n");
    execFileSync("nft", ["--file", "-"], { input: `${input}\n` });
  }
}

async function addMachine(number: number): Promise<Machine> {
  // A namespace lasts as long as a process is in it.
  const keeper = spawn("unshare", ["--net", "sh", "-c", "echo; exec sleep infinity"]);
  await once(keeper.stdout, "data");
  const [address, link] = [`10.77.${number}.2`, `machine${number}`];
  const enter = ["nsenter", `--net=/proc/${keeper.pid}/ns/net`] as const;
  runAll([
    `ip link add name ${link} type veth peer name uplink netns ${keeper.pid}`,
    `ip address add 10.77.${number}.1/24 dev ${link}`,
    `ip link set ${link} up`,
  ]);
  runAll(
    [
      "ip link set lo up",
      `ip address add ${address}/24 dev uplink`,
      "ip link set uplink up",
      `ip route add default via 10.77.${number}.1`,
    ],
    enter,
  );
  return { address, enter };
}
