const ApiGateway = require("moleculer-web");

module.exports = {
  name: "api",
  mixins: [ApiGateway],
  settings: {
    ip: "127.0.0.1",
    routes: [
      {
        path: "/api",
        mappingPolicy: "restrict",
        aliases: { "REST posts": "posts", "POST likes": "likes.create" },
      },
    ],
  },
};
