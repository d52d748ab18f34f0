/** What only the product of this repository needs. The package does not export it. */

export { readBindings } from "../amqp/bindings.ts";
export type { BulkCommand } from "../bulk/command.ts";
export * as bulk from "../bulk/commands.ts";
export { checkSelection } from "../bulk/model.ts";
export { type BulkDoc, ensureBulkIndexes } from "../bulk/repository.ts";
export * as bulkSchemas from "../bulk/schemas.ts";
export { sharesOfIds } from "../bulk/start.ts";
export { BULK_STATES } from "../bulk/states.ts";
export { createBulkJob } from "../bulk/step.ts";
export { listConsoleFiles } from "../console/files.ts";
export { bulkCommands } from "../repl/bulk.ts";
export { type FindPageOptions, findPage } from "../schema/find-page.ts";
