/**
 * The entry point `/db`, for services that use moleculer-db. It needs the packages moleculer-db and
 * moleculer-db-adapter-mongo.
 */

export { OutboxAdapter } from "../extras/db/adapter.ts";
