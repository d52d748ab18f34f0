/**
 * Types for services that use `consumes` and `this.transaction`. They work with both Moleculer 0.14 and 0.15, whose own
 * types differ.
 */
import type { Context, Service } from "moleculer";
import type { Untyped } from "../base/contracts/contract.ts";
import type { OutboxMethods } from "../outbox.mixin.ts";
import type { Consumes } from "./consumes.ts";

/** The type of `this` in a service that has one of the library's mixins. */
export type BackboneService = Service<Untyped> & OutboxMethods & Untyped;

// biome-ignore lint/suspicious/noExplicitAny: as in Moleculer's own handlers
type Handler = (this: BackboneService, ctx: Context<any, any>) => unknown;
type Handlers = Record<
  string,
  Handler | boolean | { handler?: Handler; [option: string]: unknown }
>;

/**
 * The schema of a service with the library's mixins. Use this type for a schema that you declare outside the call of
 * `createService`.
 */
export type BackboneSchema = {
  name: string;
  mixins: object[];
  consumes?: Consumes<BackboneService>;
  actions?: Handlers;
  events?: Handlers;
  hooks?: Record<string, Record<string, Hook | string | (Hook | string)[]>>;
  [option: string]: unknown;
} & ThisType<BackboneService>;

// biome-ignore lint/suspicious/noExplicitAny: as in Moleculer's own hooks
type Hook = (this: BackboneService, ctx: Context<any, any>, result: any) => unknown;

declare module "moleculer" {
  interface ServiceBroker {
    /**
     * Creates a service. This overload adds the types of `this.transaction` and `consumes`, which Moleculer's own
     * signature lacks.
     */
    createService(schema: BackboneSchema): Service;
  }
}
