/** Reports how many connections of the MongoDB connection pool are open, and how many are in use. */
import type { MongoClient } from "mongodb";
import type { Metrics } from "./metrics.ts";

export function samplePool(metrics: Metrics, client: MongoClient): void {
  if (!metrics.isEnabled) return;
  const pool = { open: 0, used: 0 };
  client.on("connectionCreated", () => pool.open++);
  client.on("connectionClosed", () => pool.open--);
  client.on("connectionCheckedOut", () => pool.used++);
  client.on("connectionCheckedIn", () => pool.used--);
  metrics.sample(() => {
    metrics.set("mongo.pool.connections", pool.open, { state: "open" });
    metrics.set("mongo.pool.connections", pool.used, { state: "in_use" });
  });
}
