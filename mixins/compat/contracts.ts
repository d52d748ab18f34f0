/**
 * Deprecated exports of the entry point `/contracts`. They keep code for earlier releases working. Don't add new names
 * here.
 */

export type {
  /** @deprecated */ ActionName,
  /** @deprecated */ Contract,
  /** @deprecated */ DepsOf,
  /** @deprecated */ EventDef,
  /** @deprecated */ EventName,
  /** @deprecated */ EventOptions,
  /** @deprecated */ EventVersion,
  /** @deprecated */ FieldsOf,
  /** @deprecated */ OwnEvent,
  /** @deprecated */ ParamsOf,
  /** @deprecated */ Personal,
  /** @deprecated */ ResultOf,
  /** @deprecated */ Version,
} from "../contracts/contract.ts";
export {
  /** @deprecated */ blankPayload as blanked,
  /** @deprecated */ findErasedPersonId as goneIn,
  /** @deprecated */ findPersonId as personIn,
} from "../contracts/personal.ts";
export {
  /** @deprecated */ createRegistry,
  /** @deprecated */ hasOutbox,
  /** @deprecated */ type Registry,
} from "../contracts/registry.ts";
export { /** @deprecated */ compileDecode } from "../contracts/schema/decode.ts";
export {
  /** @deprecated */ closed,
  /** @deprecated */ described,
  /** @deprecated */ oneOfThese,
  /** @deprecated */ reference,
  /** @deprecated */ Time,
  /** @deprecated */ text,
} from "../contracts/schema/fields.ts";
export { /** @deprecated */ defineFormats } from "../contracts/schema/formats.ts";
export {
  /** @deprecated */ DEFAULT_LIMIT,
  /** @deprecated */ decodeChange,
  /** @deprecated */ decodeCursor,
  /** @deprecated */ encodeChange,
  /** @deprecated */ encodeCursor,
  /** @deprecated */ identity as asItIs,
  /** @deprecated */ MAX_LIMIT,
  /** @deprecated */ mapPage,
  /** @deprecated */ type Page,
  /** @deprecated */ type PageRequest,
  /** @deprecated */ syncParams,
  /** @deprecated */ toPage,
} from "../contracts/schema/paging.ts";
export {
  /** @deprecated */ compileCheck,
  /** @deprecated */ compileLazily as compileLater,
  /** @deprecated */ compileValidator as compileDoor,
  /** @deprecated */ invalidInput,
} from "../contracts/schema/schema.ts";
export { /** @deprecated */ MAX_ERRORS } from "../contracts/schema/schema-errors.ts";
export {
  /** @deprecated */ type AsyncApiOptions,
  /** @deprecated */ type CatalogueEvent,
  /** @deprecated */ envelopeSchema,
  /** @deprecated */ listCatalogueEvents as catalogue,
} from "../operations/asyncapi/document.ts";
export {
  /** @deprecated */ type Json,
  /** @deprecated */ type JsonObject,
  /** @deprecated */ plainSchema,
} from "../operations/asyncapi/json-schema.ts";
