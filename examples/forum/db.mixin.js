const { outboxMixin } = require("@residents/backbone");
const { OutboxAdapter } = require("@residents/backbone/db");
const DbService = require("moleculer-db");

module.exports = (collection, entity) => ({
  mixins: [DbService, outboxMixin({ entity })],
  adapter: new OutboxAdapter(),
  collection,
});
