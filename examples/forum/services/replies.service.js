const dbMixin = require("../db.mixin.js");

module.exports = {
  name: "replies",
  mixins: [dbMixin("replies", "reply")],
  settings: {
    fields: ["_id", "topicId", "text"],
    entityValidator: { topicId: "string" },
  },
};
