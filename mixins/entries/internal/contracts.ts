/** Exports the functions and schemas for declaring typed, validated and versioned events. */

export {
  type ActionName,
  type ActionTypes,
  type Contract,
  type ContractExtras,
  type DepsOf,
  defineContract,
  type EventDef,
  type EventName,
  type EventOptions,
  type EventsOf,
  type EventTypes,
  type EventVersion,
  event,
  type FieldsOf,
  type OwnEvent,
  olderVersion,
  type ParamsOf,
  type PayloadOf,
  type Personal,
  type ResultOf,
  type ServiceDeps,
  type Version,
  versionedEvent,
} from "../../base/contracts/contract.ts";
export {
  blankConfidential,
  blankStoredPayload,
  findErasedPersonId,
  findPersonIds,
} from "../../base/contracts/personal.ts";
export {
  createRegistry,
  hasOutbox,
  type Registry,
} from "../../base/contracts/registry.ts";
export { compileDecode } from "../../base/contracts/schema/decode.ts";
export {
  closed,
  described,
  Id,
  nullable,
  oneOf,
  oneOfThese,
  reference,
  Time,
  text,
} from "../../base/contracts/schema/fields.ts";
export { defineFormats } from "../../base/contracts/schema/formats.ts";
export {
  DEFAULT_LIMIT,
  decodeChange,
  decodeCursor,
  encodeChange,
  encodeCursor,
  identity,
  MAX_LIMIT,
  mapPage,
  type Page,
  type PageRequest,
  pageOf,
  pagingParams,
  syncParams,
  toPage,
} from "../../base/contracts/schema/paging.ts";
export {
  compileCheck,
  compileLazily,
  compileValidator,
  invalidInput,
} from "../../base/contracts/schema/schema.ts";
export { MAX_ERRORS } from "../../base/contracts/schema/schema-errors.ts";
export {
  asyncApiOf,
  type CatalogueEvent,
  envelopeSchema,
  listCatalogueEvents,
} from "../../extras/operations/asyncapi/document.ts";
export {
  type Json,
  type JsonObject,
  plainSchema,
} from "../../extras/operations/asyncapi/json-schema.ts";
