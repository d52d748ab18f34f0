/** For applications with Mongoose 8 or 9. The library does not load Mongoose: it is given the application's own. */

export { MongooseOutboxAdapter } from "./adapter.ts";
export { mongooseTransactions } from "./middleware.ts";
