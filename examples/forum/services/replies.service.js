const dbMixin = require("../db.mixin.js");

module.exports = {
  name: "replies",
  mixins: [dbMixin("replies", "reply")],
  settings: { entityValidator: { topicId: "string" } },
};
