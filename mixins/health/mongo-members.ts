/**
 * Finds the members of MongoDB's replica set that are down. It listens to the heartbeats that the driver sends to every
 * member anyway. The command `replSetGetStatus` is not used, because it needs a privilege that the application's
 * database user lacks.
 */
import type {
  MongoClient,
  ServerHeartbeatFailedEvent,
  ServerHeartbeatSucceededEvent,
} from "mongodb";
import type { Finding } from "./symptom-tracker.ts";

export class MongoMembers {
  readonly #client: Pick<MongoClient, "on" | "off">;
  /** The addresses of all members, as the primary lists them. It is undefined until a primary has responded. */
  #addresses: string[] | undefined;
  readonly #downAddresses = new Set<string>();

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
    const addresses = this.#addresses;
    if (!addresses) return [{ uncheckedCodes: ["mongodb_member_down"] }];
    const downCount = addresses.filter((address) =>
      this.#downAddresses.has(address.toLowerCase()),
    ).length;
    // If all members are down, report nothing here, because the health check already reports that as an outage.
    if (downCount === 0 || downCount === addresses.length) return [];
    const message = `${downCount} of ${addresses.length} members of MongoDB ${downCount === 1 ? "is" : "are"} down, cut off or recovering, and without a majority nothing can be stored`;
    const remedy =
      "start the member that rs.status() shows as unhealthy, or restore the network from the relay's node to it; if it is gone for good, replace it";
    return [{ code: "mongodb_member_down", subject: "mongodb", message, remedy }];
  }

  readonly #onReply = ({ connectionId, reply }: ServerHeartbeatSucceededEvent): void => {
    const { hosts = [], passives = [], arbiters = [] } = reply;
    const isPrimary = reply.isWritablePrimary || reply.ismaster;
    if (isPrimary) this.#addresses = [...hosts, ...passives, ...arbiters];
    if (isPrimary || reply.secondary || reply.arbiterOnly)
      this.#downAddresses.delete(connectionId);
    else this.#downAddresses.add(connectionId);
  };

  readonly #onFailure = ({ connectionId }: ServerHeartbeatFailedEvent): void => {
    this.#downAddresses.add(connectionId);
  };
}
