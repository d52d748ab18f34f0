import { backbone } from "@residents/backbone";
import { replCommands } from "@residents/backbone/repl";
import type { BrokerOptions } from "moleculer";
import { orders } from "./contracts";

const config: BrokerOptions = {
  logLevel: "warn",
  middlewares: [
    backbone({
      mongoUrl: process.env.MONGO_URL,
      amqpUrl: process.env.AMQP_URL,
      contracts: [orders],
    }),
  ],
  replOptions: { customCommands: replCommands() },
};

export default config;
