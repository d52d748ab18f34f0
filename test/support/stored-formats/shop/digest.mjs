// Adds a schedule to the shop that is due twice a day. Both times pass while the recorded shop is stopped.
import { jobsMixin } from "@residents/backbone";

const write = {
  kind: "write",
  repeat: { cron: "15,45 11 * * *", timeZone: "Europe/Berlin" },
  run:
    async ({ data }) =>
    (tx) =>
      tx.collection("digests").insertOne(data),
};

export const digest = { name: "digest", mixins: [jobsMixin({ kinds: [write] })] };
