/**
 * Input that is too large or too deeply nested must be rejected when it is written, so that it never reaches an outbox
 * or RabbitMQ.
 */
import { scenario } from "../lib/scenario.ts";

export default scenario({
  row: 17,
  name: "too-much",
  fault:
    "The product gets an event of 257 KiB, a request body of 17 MB, and JSON that is nested 10,000 levels deep.",
  async run(lab) {
    const gateway = await lab.start("front", { services: ["gateway", "probe"] });
    await lab.start("relay", { services: ["relay"] });
    await lab.start("work", { services: ["alpha", "beta"] });
    const responses = [
      await lab.rest.write(gateway.url, { blobBytes: 257 * 1024 }),
      await lab.rest.write(gateway.url, { blobBytes: 17 * 1024 * 1024 }),
      await lab.rest.write(gateway.url, { blob: "x".repeat(257 * 1024) }),
      await lab.rest.write(gateway.url, { blob: "x".repeat(17 * 1024 * 1024) }),
      await lab.rest.write(gateway.url, {}, `,"deep":${buildNestedJson(10_000)}`),
      await lab.rest.write(gateway.url, { blobBytes: 255 * 1024 }),
    ];
    const statuses = responses.map(({ status }) => status);
    const expectedStatuses = [413, 413, 413, 413, 422, 201];
    if (String(statuses) !== String(expectedStatuses))
      throw new Error(`${statuses} instead of ${expectedStatuses}`);
    if (gateway.exits.length > 0) throw new Error("The process ended.");
    return {
      happened: `${statuses.slice(0, -1).join(", ")}; 255 KiB pass`,
      healedMs: null,
    };
  },
});

/**
 * Returns JSON that is nested `depth` levels deep. It is built as a string, because JSON.stringify fails at such
 * depths.
 */
const buildNestedJson = (depth: number): string =>
  `${'{"a":'.repeat(depth)}1${"}".repeat(depth)}`;
