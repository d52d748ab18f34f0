import "@residents/backbone/service-types";
import { backbone } from "@residents/backbone";
import type { BrokerOptions } from "moleculer";

const config: BrokerOptions = {
  middlewares: [
    backbone({
      mongoUrl: process.env.MONGO_URL,
      amqpUrl: process.env.AMQP_URL,
    }),
  ],
};

export = config;
