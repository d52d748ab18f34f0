/**
 * Tests a RabbitMQ user that may not look at a queue. RabbitMQ rejects that only from 4.2.6 on, so these tests provoke
 * its 403 with another request.
 */
import { expect, it, jest } from "@jest/globals";
import { connect } from "amqplib";
import { consumerMixin } from "#backbone";
import { checkHealth, claimQueues } from "#backbone/operations";
import { waitFor } from "#harness/waits";
import { deferPerTest } from "../../support/fixtures/set-up.ts";
import { libraryGround } from "./ground.ts";

const defer = deferPerTest();

/** Makes RabbitMQ reject every `checkQueue` on new channels. No user may declare a queue whose name begins with `amq.`. */
function denyChecks(source) {
  const createChannel = source.createChannel.bind(source);
  return jest.spyOn(source, "createChannel").mockImplementation(async () => {
    const channel = await createChannel();
    channel.checkQueue = () => channel.assertQueue("amq.denied");
    return channel;
  });
}

it("the health check names the missing permission until it is granted", async () => {
  const ground = await libraryGround(defer);
  const consumes = { "order.placed": () => {} };
  const broker = await ground.start(
    [{ name: "shipping", mixins: [consumerMixin()], consumes }],
    { relayOptions: { leaseMs: 500 } },
  );
  const findProblem = async () =>
    (await checkHealth(broker)).problems.find(({ code }) => code === "check_failed");
  const denial = denyChecks(broker.backbone.connection);
  expect(await waitFor(findProblem, { message: "the failed check" })).toMatchObject({
    subject: "queues",
    remedy: expect.stringContaining("read permission"),
  });
  denial.mockRestore();
  await waitFor(async () => !(await findProblem()), { message: "the problem's end" });
});

it("another installation's queue is neither used nor taken over if its consumers can't be counted", async () => {
  const { options } = await libraryGround(defer);
  const connection = await connect(options.amqpUrl);
  defer(() => connection.close());
  const claim = (owner, takeOver) =>
    claimQueues(connection, { owner, queues: ["shipping.q"], takeOver });
  await claim("original", false);
  denyChecks(connection);
  await expect(claim("copy", false)).rejects.toThrow("belongs to another installation");
  await expect(claim("copy", true)).rejects.toThrow("read permission");
  expect(await claim("original", false)).toBe(true);
});
