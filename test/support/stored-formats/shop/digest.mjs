// Gives the shop a schedule with two times a day, which a recording misses both.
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
