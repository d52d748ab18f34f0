/** Tests how a start tells a RabbitMQ that is not up yet from one that rejects the login or the vhost. */
import { once } from "node:events";
import net from "node:net";
import { expect, it } from "@jest/globals";
import { testServers } from "#harness/servers";
import { checkRabbit } from "../../cli/servers/rabbit-check.ts";
import { deferPerTest } from "../support/fixtures/set-up.ts";

const defer = deferPerTest();
const check = (changes: Partial<URL>) =>
  checkRabbit(Object.assign(new URL(testServers().amqpUrl), changes).href, "AMQP_URL", {
    waits: false,
  });

it("reports a wrong password and a missing vhost", async () => {
  await expect(check({ password: "wrong" })).rejects.toThrow("refuses the login");
  await expect(check({ pathname: "/missing" })).rejects.toThrow("no such vhost");
});

it.each(["14030", "15301"])(
  "does not take the digits of the closed port %s for a code of RabbitMQ",
  async (port) => {
    // Listening first proves that no other program has the port.
    const server = net.createServer().listen(Number(port), "127.0.0.1");
    await once(server, "listening");
    await once(server.close(), "close");
    await expect(check({ hostname: "127.0.0.1", port })).rejects.toThrow(
      `does not answer (connect ECONNREFUSED 127.0.0.1:${port})`,
    );
  },
);

it("names the reason if all addresses of a host refuse the connection", async () => {
  const { connect } = net;
  defer(() => Object.assign(net, { connect }));
  const errors = ["::1", "127.0.0.1"].map(
    (host) => new Error(`connect ECONNREFUSED ${host}:5672`),
  );
  net.connect = () => new net.Socket().destroy(new AggregateError(errors));
  await expect(check({})).rejects.toThrow(
    "does not answer (connect ECONNREFUSED ::1:5672; connect",
  );
});
