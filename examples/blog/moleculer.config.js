const { backbone } = require("@residents/backbone");
const { mongooseTransactions } = require("@residents/backbone/mongoose");
const mongoose = require("mongoose");

module.exports = {
  middlewares: [
    backbone({
      mongoUrl: process.env.MONGO_URL,
      amqpUrl: process.env.AMQP_URL,
      database: () => "blog",
      collectionPrefix: "backbone_",
    }),
    mongooseTransactions(mongoose),
  ],
};
