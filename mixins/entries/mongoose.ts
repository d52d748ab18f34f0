/** For applications with Mongoose 8 or 9. The library does not load Mongoose: it is given the application's own. */

export { MongooseOutboxAdapter } from "../db/mongoose/adapter.ts";
export { mongooseTransactions } from "../db/mongoose/middleware.ts";
