const { outboxMixin } = require("@residents/backbone");
const { MongooseOutboxAdapter } = require("@residents/backbone/mongoose");
const DbService = require("moleculer-db");
const { model, Schema } = require("mongoose");

const Like = model(
  "Like",
  new Schema({ post: { type: Schema.Types.ObjectId, ref: "Post", required: true } }),
);

module.exports = {
  name: "likes",
  mixins: [DbService, outboxMixin({ entity: "like" })],
  adapter: new MongooseOutboxAdapter(process.env.MONGO_URL, { dbName: "blog" }),
  model: Like,
  settings: { fields: ["_id", "post"] },
};
