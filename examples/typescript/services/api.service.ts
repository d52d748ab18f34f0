import ApiGateway from "moleculer-web";

export default {
  name: "api",
  mixins: [ApiGateway],
  settings: {
    ip: "127.0.0.1",
    routes: [
      {
        path: "/api",
        mappingPolicy: "restrict",
        aliases: { "POST products": "products.create", "GET stock": "stock.list" },
      },
    ],
  },
};
