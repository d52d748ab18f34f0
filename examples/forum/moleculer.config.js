const { backbone } = require("@residents/backbone");

module.exports = {
  middlewares: [
    backbone({
      mongoUrl: process.env.MONGO_URL,
      amqpUrl: process.env.AMQP_URL,
      managementUrl: process.env.MANAGEMENT_URL,
      database: () => "forum",
      collectionPrefix: "backbone_",
    }),
  ],
};
