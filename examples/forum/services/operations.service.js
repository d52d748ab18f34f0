module.exports = require("@residents/backbone/operations").operationsService();
