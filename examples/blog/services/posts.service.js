const { consumerMixin, outboxMixin } = require("@residents/backbone");
const { MongooseOutboxAdapter } = require("@residents/backbone/mongoose");
const DbService = require("moleculer-db");
const { model, Schema } = require("mongoose");

const Post = model(
  "Post",
  new Schema({
    title: { type: String, required: true },
    likes: { type: Number, default: 0 },
  }),
);

module.exports = {
  name: "posts",
  mixins: [DbService, outboxMixin({ entity: "post" }), consumerMixin()],
  adapter: new MongooseOutboxAdapter(process.env.MONGO_URL, { dbName: "blog" }),
  model: Post,
  settings: { fields: ["_id", "title", "likes"] },
  consumes: {
    "like.created": ({ payload }) =>
      Post.updateOne({ _id: payload.post }, { $inc: { likes: 1 } }),
  },
};
