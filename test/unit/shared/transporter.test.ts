/** Tests the error handling that is added to Moleculer's AMQP transporter. */
import { expect, it } from "@jest/globals";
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
