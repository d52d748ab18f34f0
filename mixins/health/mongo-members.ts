/**
 * Finds the members of a replica set that are down. It listens to the driver, which polls every member anyway:
 * `replSetGetStatus` would need a privilege that a node's user lacks.
 */
import type {
  MongoClient,
  ServerHeartbeatFailedEvent,
  ServerHeartbeatSucceededEvent,
} from "mongodb";
import type { Finding } from "./watch.ts";

export class MongoMembers {
  readonly #client: Pick<MongoClient, "on" | "off">;
  /** As the primary lists them. undefined: no primary has answered yet. */
  #addresses: string[] | undefined;
  readonly #down = new Set<string>();

  constructor(client: Pick<MongoClient, "on" | "off">) {
    this.#client = client;
  }

  start(): void {
    this.stop();
    this.#client.on("serverHeartbeatSucceeded", this.#onReply);
    this.#client.on("serverHeartbeatFailed", this.#onFailure);
  }

  stop(): void {
    this.#client.off("serverHeartbeatSucceeded", this.#onReply);
    this.#client.off("serverHeartbeatFailed", this.#onFailure);
  }

  findSymptoms(): Finding[] {
    const all = this.#addresses;
    if (!all) return [{ unknown: ["mongodb_member_down"] }];
    const down = all.filter((address) => this.#down.has(address.toLowerCase())).length;
    // Without any member, health reports an outage instead.
    if (down === 0 || down === all.length) return [];
    const message = `${down} of ${all.length} members of MongoDB ${down === 1 ? "is" : "are"} down, cut off or recovering, and without a majority nothing can be stored`;
    const remedy =
      "start the member that rs.status() shows as unhealthy, or restore the network from the relay's node to it; if it is gone for good, replace it";
    return [{ code: "mongodb_member_down", subject: "mongodb", message, remedy }];
  }

  readonly #onReply = ({ connectionId, reply }: ServerHeartbeatSucceededEvent): void => {
    const { hosts = [], passives = [], arbiters = [] } = reply;
    const isPrimary = reply.isWritablePrimary || reply.ismaster;
    if (isPrimary) this.#addresses = [...hosts, ...passives, ...arbiters];
    if (isPrimary || reply.secondary || reply.arbiterOnly)
      this.#down.delete(connectionId);
    else this.#down.add(connectionId);
  };

  readonly #onFailure = ({ connectionId }: ServerHeartbeatFailedEvent): void => {
    this.#down.add(connectionId);
  };
}
