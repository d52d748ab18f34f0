/** For services with moleculer-db. Needs the packages moleculer-db and moleculer-db-adapter-mongo. */

export { OutboxAdapter } from "../db/adapter.ts";
