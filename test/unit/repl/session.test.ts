/** Tests stopping the REPL's broker, and its read-only mode. */
import { expect, it } from "@jest/globals";
import type { ServiceBroker } from "moleculer";
import { checkAccess } from "#shared/access/access";
import type { Actor } from "#shared/actor";
import { createAsk, makeReadOnly } from "../../../cli/repl/command.ts";
import { stopOnce } from "../../../cli/repl/open.ts";

it("concurrent calls to stop the REPL (`quit` plus the end of the input) stop the broker only once", async () => {
  let stops = 0;
  const broker = { stop: async () => void stops++ } as unknown as ServiceBroker;
  stopOnce(broker);
  await Promise.all([broker.stop(), broker.stop()]);
  expect(stops).toBe(1);
});

it("a read-only REPL has observer rights, but not admin rights", async () => {
  const actors: Actor[] = [];
  const call = async (_action: string, _params: object, options: object) =>
    void actors.push((options as { meta: { actor: Actor } }).meta.actor);
  const broker = { call } as unknown as ServiceBroker;
  await createAsk(broker)("ops.queues");
  makeReadOnly(broker);
  await createAsk(broker)("ops.queues");
  const [before, after] = actors;
  expect(() => checkAccess("admin", before)).not.toThrow();
  expect(() => checkAccess("observer", after)).not.toThrow();
  expect(() => checkAccess("admin", after)).toThrow("Your role does not allow this.");
});
