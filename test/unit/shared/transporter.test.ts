/** Tests the error handling and the TLS that are added to Moleculer's AMQP transporter. */
import { once } from "node:events";
import { createServer } from "node:net";
import { expect, it } from "@jest/globals";
import { ServiceBroker } from "moleculer";
import { AtMostOnceTransporter } from "#shared/node/transporter";

it("sending a heartbeat on a closing channel rejects the promise instead of throwing", async () => {
  const transporter = new AtMostOnceTransporter({
    url: ["amqp://localhost"],
    socketOptions: {},
  });
  const publish = (): never => {
    throw new Error("Channel closing");
  };
  Object.assign(transporter, { channel: { publish } });
  const sent = transporter.send("MOL.HEARTBEAT", Buffer.from("{}"), { packet: {} });
  await expect(sent).rejects.toThrow("Channel closing");
});

it.each([
  ["127.0.0.1", false],
  ["localhost", true],
])(
  "a TLS handshake begins, and has a server name only if the host is no IP address (%s)",
  async (host, isNamed) => {
    let hello = "";
    await using server = createServer((socket) =>
      socket.once("data", (bytes) => {
        hello = bytes.toString("latin1");
        socket.resetAndDestroy();
      }),
    ).listen(0, "127.0.0.1");
    await once(server, "listening");
    const transporter = new AtMostOnceTransporter({
      url: [`amqps://${host}:${server.address().port}`],
      socketOptions: {},
    });
    new ServiceBroker({ logger: false, transporter });
    await expect(transporter.connect(() => {})).rejects.toThrow("ECONNRESET");
    expect(hello.includes(host)).toBe(isNamed);
  },
);
