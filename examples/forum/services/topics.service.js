const { consumerMixin } = require("@residents/backbone");
const dbMixin = require("../db.mixin.js");

module.exports = {
  name: "topics",
  mixins: [dbMixin("topics", "topic"), consumerMixin()],
  settings: { fields: ["_id", "title", "replies"] },
  consumes: {
    "reply.created": {
      isFinal: (error) => error instanceof RangeError,
      async handle({ payload: { topicId } }) {
        const topic = await this.adapter.updateById(topicId, { $inc: { replies: 1 } });
        if (!topic) throw new RangeError(`There is no topic ${topicId}.`);
      },
    },
  },
};
