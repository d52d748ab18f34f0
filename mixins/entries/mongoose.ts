/**
 * The entry point `/mongoose`, for Mongoose 8 and 9. The library does not import Mongoose; the application passes its
 * own instance.
 */

export { MongooseOutboxAdapter } from "../extras/db/mongoose/adapter.ts";
export { mongooseTransactions } from "../extras/db/mongoose/middleware.ts";
