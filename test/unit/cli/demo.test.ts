/** Tests resuming the creation of demo data, and that the demo checkup is off in production. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "@jest/globals";
import { Progress, readProgress } from "../../../cli/demo/progress.ts";
import { startCheckup } from "../../../services/ops/actions/checkup.ts";

it("resumed demo seeding skips completed requests, resends unanswered ones unchanged, and builds rejected ones anew", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "residents-demo-"));
  const file = join(folder.path, "progress");
  const sent = [];
  const start = (day, failure) => {
    const progress = new Progress(readProgress(file) ?? { done: [], commands: {} }, file);
    const post = (error) =>
      progress.sendOnce(
        "booking",
        Buffer.from(day),
        async (key, body) => {
          sent.push([key, String(body)]);
          if (error) throw new Error(error);
        },
        ({ message }) => message === "refused",
      );
    return progress.runStep("bookings", () => post().then(() => post(failure)));
  };
  await expect(start("Monday", "lost")).rejects.toThrow("lost");
  await expect(start("Tuesday", "refused")).rejects.toThrow("refused");
  await start("Wednesday");
  expect(sent.map(([, day]) => day)).toEqual(["Monday", "Monday", "Monday", "Wednesday"]);
  expect(new Set(sent.map(([key]) => key)).size).toBe(2);
  expect(readProgress(file)).toEqual({ done: ["bookings"], commands: {} });
});

it("the demo action that sends a deliberately failing event returns 404 in production", () =>
  expect(
    startCheckup.run({
      params: { greet: "a@example.com" },
      deps: { isProduction: true },
    }),
  ).rejects.toMatchObject({ status: 404 }));
